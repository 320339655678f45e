/**
 * The deciding step of each pair in `bench/verdicts`: the bug is found, and the twin passes.
 * `DSP_TEST_BOARD` names a folder that keeps every result, for the manual and for resuming.
 */
import { resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { Board } from '../../bench/verdicts/board.ts';
import { type Pair, readPairs, repository, type Side } from '../../bench/verdicts/pair.ts';
import type { Result } from '../../bench/verdicts/results.ts';
import { runMsMax } from '../../bench/verdicts/run-trial.ts';
import { Workspace } from '../../bench/verdicts/workspace.ts';
import { missingPrograms } from '../../src/cli/init/programs.ts';
import { freshFolder } from '../support/dsp.ts';
import { isAvailable } from '../support/needs.ts';
import { canServeDisks } from '../support/served-disk.ts';

/** Together they take about a minute. */
const quickPairs = new Set(['stale-reads-search', 'demo-stale-reads', 'race-report']);

/** The scoreboard allows one miss in ten runs, so three in a row are a regression. */
const seeds = [1, 2, 3];

/** A run mostly waits, so three fit on two cores. */
const jobs = 3;
vi.setConfig({ maxConcurrency: jobs });

const pairs = readPairs();

let workspace: Workspace;
let board: Board;
beforeAll(() => {
  workspace = new Workspace();
  const out = resolve(process.env['DSP_TEST_BOARD'] || freshFolder());
  board = new Board({ pairs, workspace, checkout: repository, out, jobs });
});
afterAll(() => workspace[Symbol.dispose]());

describe.runIf(canServeDisks()).concurrent('pair', () => {
  for (const pair of pairs) {
    const isQuick = quickPairs.has(pair.name);
    const options = {
      tags: isQuick ? [] : ['full'],
      // A run that reaches its own limit is saved as an error. One that the test ends is not saved.
      timeout: isQuick ? 600_000 : seeds.length * runMsMax,
      // A second attempt would only read the saved result.
      retry: 0,
    };

    test(`${pair.name}: the twin passes`, options, async ({ signal, skip }) => {
      skip(!hasPrograms(pair));
      const result = await run(pair, 'twin', 1, signal);
      expect(result?.outcome, result?.summary).toBe('passed');
    });

    if (pair.knownMiss !== undefined) {
      test(`${pair.name}: the known miss gets a verdict`, options, async ({ signal, skip }) => {
        skip(!hasPrograms(pair));
        const result = await run(pair, 'broken', 1, signal);
        expect(result?.outcome ?? 'error', result?.summary).not.toBe('error');
      });
      continue;
    }

    test(`${pair.name}: the bug is found`, options, async ({ signal, skip, task }) => {
      skip(!hasPrograms(pair));
      let result: Result | undefined;
      const missedSeeds: string[] = [];
      for (const seed of seeds) {
        result = await run(pair, 'broken', seed, signal);
        if (result === undefined || ['found', 'error'].includes(result.outcome)) break;
        missedSeeds.push(`seed ${seed}: ${result.outcome}`);
      }
      // scripts/sum-tests.ts prints them, so that a weak pair does not pass unnoticed.
      Object.assign(task.meta, { missedSeeds });
      expect(result?.outcome, result?.summary).toBe('found');
    });
  }
});

/** Each test checks this, because the quick run does not install what the other pairs need. */
function hasPrograms({ needs }: Pair): boolean {
  const missing = missingPrograms(needs);
  return missing.length === 0 || isAvailable('pairs', `${missing.join(', ')} is not on PATH`);
}

function run(
  pair: Pair,
  side: Side,
  seed: number,
  signal: AbortSignal,
): Promise<Result | undefined> {
  return board.resultOf({ pair: pair.name, side, seed, form: 'deciding', busyLoops: 0 }, signal);
}
