/** The deciding step of each pair in `bench/verdicts`: the bug is found, and the twin passes. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type Pair, readPairs, repository, type Side } from '../../bench/verdicts/pair.ts';
import { type Measurement, runTrial } from '../../bench/verdicts/run-trial.ts';
import { Workspace } from '../../bench/verdicts/workspace.ts';
import { missingPrograms } from '../../src/cli/init/programs.ts';
import { freshFolder } from '../support/dsp.ts';
import { isAvailable } from '../support/needs.ts';
import { canServeDisks } from '../support/served-disk.ts';

/** Together they take about a minute. */
const quickPairs = new Set(['stale-reads-search', 'demo-stale-reads', 'race-report']);

/** The scoreboard allows one miss in ten runs, so three in a row are a regression. */
const seeds = [1, 2, 3];

const hasDisks = canServeDisks();

let workspace: Workspace;
beforeAll(() => {
  workspace = new Workspace();
  workspace.installDsp(repository);
});
afterAll(() => workspace[Symbol.dispose]());

for (const pair of readPairs()) {
  const options = { tags: quickPairs.has(pair.name) ? [] : ['full'], timeout: 600_000 };

  describe.runIf(hasDisks)(pair.name, options, () => {
    // Checked here, because the quick run does not install what the other pairs need.
    let isBuilt = false;
    beforeAll(async () => {
      if (!hasPrograms(pair)) return;
      workspace.copy(pair);
      await workspace.build(pair);
      isBuilt = true;
    });

    test.concurrent('the twin passes', async ({ signal, skip }) => {
      skip(!isBuilt);
      const result = await run(pair, 'twin', 1, signal);
      expect(result?.outcome, result?.summary).toBe('passed');
    });

    if (pair.knownMiss !== undefined) return;
    test.concurrent('the bug is found', async ({ signal, skip }) => {
      skip(!isBuilt);
      let result: Measurement | undefined;
      for (const seed of seeds) {
        result = await run(pair, 'broken', seed, signal);
        if (result === undefined || ['found', 'error'].includes(result.outcome)) break;
      }
      expect(result?.outcome, result?.summary).toBe('found');
    });
  });
}

function hasPrograms({ needs }: Pair): boolean {
  const missing = missingPrograms(needs);
  return missing.length === 0 || isAvailable('pairs', `${missing.join(', ')} is not on PATH`);
}

function run(
  pair: Pair,
  side: Side,
  seed: number,
  signal: AbortSignal,
): Promise<Measurement | undefined> {
  const trial = { pair: pair.name, side, seed, form: 'deciding', busyLoops: 0 } as const;
  return runTrial(pair, trial, { workspace, out: freshFolder(), signal });
}
