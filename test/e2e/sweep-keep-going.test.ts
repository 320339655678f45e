/** A sweep whose first step breaks its cluster, and whose second finds another bug. */
import { existsSync, realpathSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test, vi } from 'vitest';
import { mergeRuns } from '../../src/run/clusters/merge-runs.ts';
import { readVerdict } from '../../src/store/read-run.ts';
import { dsp, isolatedFolder } from '../support/dsp.ts';

const pair = 'bench/verdicts/pairs/known-crash';
const steps = '--option sweep.only=kill:all,restart:all --recovery-bound-seconds 5';
const waiting = { timeout: 120_000, interval: 200 };

let out: string;
beforeEach(() => {
  const { folder, remove } = isolatedFolder();
  out = folder;
  return remove;
});

const sweep = (flags: string) =>
  dsp(
    `test --config ${pair}/dsp.config.ts --nemesis sweep --rate 50 --out ${out} ${steps} ${flags}`,
  );
const latest = (): string => realpathSync(join(out, 'latest'));
const outcomes = () =>
  readVerdict(latest())
    .sweep!.slice(1, 3)
    .map(({ outcome }) => outcome);

test('a fresh cluster finds the bug behind a crash', async () => {
  const { exitCode, stderr } = await sweep('--keep-going --option bug=ignores-journal');
  expect(exitCode, stderr).toBe(1);
  const folder = latest();
  const { findings, summary } = readVerdict(folder);
  expect(findings[0]).toMatchObject({ kind: 'safety', step: 'restart:all', cluster: 2 });
  expect(findings).toContainEqual(expect.objectContaining({ type: 'unexpected-exit', cluster: 1 }));
  expect(mergeRuns([folder], out).verdict.summary).toBe(summary);

  // Without the second cluster, its step has not run.
  rmSync(join(latest(), 'clusters'), { recursive: true });
  rmSync(join(latest(), 'verdict.json'));
  await dsp(`check ${latest()}`);
  expect(outcomes()).toEqual(['violation', 'not-run']);
});

test.for(['SIGINT', 'SIGKILL'] as const)(
  '%s in the second cluster keeps the finding of the first',
  { tags: 'full' },
  async (signal) => {
    const running = sweep('--keep-going');
    await vi.waitUntil(() => existsSync(join(out, 'latest/clusters/2/nodes')), waiting);
    running.kill(signal);
    await running;
    expect((await dsp(`check ${latest()}`)).exitCode).toBe(1);
    expect(readVerdict(latest())).toMatchObject({ verdict: 'invalid', interrupted: true });
    expect(outcomes()).toEqual(['violation', 'not-run']);
  },
);
