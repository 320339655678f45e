/** Who is blamed when the cluster of a crash in the first start fails. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { type CrashContext, CrashTrial } from '../src/sweep/steps/first-start/crash-trial.ts';
import { environmentError } from '../src/core/errors.ts';
import type { NodeId } from '../src/core/model/ids.ts';
import type { Plan } from '../src/core/model/plan.ts';
import type { FirstStartPoint } from '../src/core/seams/first-start.ts';
import { hostClock } from '../src/core/time.ts';
import { awaitSetUp } from '../src/stock-clients/await-set-up.ts';

const { signal } = new AbortController();

function trialWith(runCluster: (plan: Plan) => Promise<void>) {
  const runFolder = mkdtempSync(join(tmpdir(), 'dsp-test-'));
  onTestFinished(() => rmSync(runFolder, { recursive: true }));
  mkdirSync(join(runFolder, 'nodes/n1'), { recursive: true });
  const context = {
    plan: { readyTimeoutMs: 15_000 },
    resolved: { nemeses: [] },
    runtime: { clock: hostClock },
    run: { clusterOptions: { runFolder }, signal },
    runCluster,
    formingMs: 12_345.678,
  } as unknown as CrashContext;
  const point = { moment: 'before', call: 'write', files: 'db' } as FirstStartPoint;
  return new CrashTrial(context, { node: 'n1' as NodeId, state: 'all-kept', point }).run();
}

test('a measured start time gives a timeout that a stock client can use', async () => {
  const result = await trialWith((plan) => awaitSetUp(async () => {}, plan.readyTimeoutMs, signal));
  expect(result).not.toHaveProperty('error');
});

test('an exception in dsp is not a result of the node', async () => {
  await expect(trialWith(() => awaitSetUp(async () => {}, 0.5, signal))).rejects.toThrow(
    RangeError,
  );
});

test('a failed start is a result of the node', async () => {
  const result = await trialWith(() => Promise.reject(environmentError('n1 exited')));
  expect(result.error).toBe('n1 exited');
});
