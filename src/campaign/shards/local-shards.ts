/**
 * Runs all shards of a sweep at once on this machine, each in a worker process. Until they are
 * merged they are ordinary runs in the results folder, so their histories outlive a `kill -9`.
 */
import { setMaxListeners } from 'node:events';
import { rmSync } from 'node:fs';
import { type DspError, environmentError, harnessError, usageError } from '../../core/errors.ts';
import type { Plan } from '../../core/model/plan.ts';
import { traitsOf } from '../../core/model/runtime-traits.ts';
import { sweepSettingsOf } from '../../run/plan/sweep-settings.ts';
import { failureKindsOf, verdictIn } from '../fingerprint.ts';
import { fails } from '../policy.ts';
import { workThrough } from '../pool.ts';
import { memoryMegabytesOf } from '../runtime.ts';
import type { BriefVerdict, ShardEvent, ShardSettings, Task } from '../workers/task.ts';
import { openWorker, type Worker } from '../workers/worker.ts';
import { shardLabel, shardSecondsMax, type ShardSource } from './shard-source.ts';

export const localShards: ShardSource = async (plans, work) => {
  const { settings, outFolder, onNote } = work;
  const found = new AbortController();
  const collided = new AbortController();
  const signal = AbortSignal.any([work.signal]);
  const stopNow = AbortSignal.any([work.stopNow, collided.signal]);
  setMaxListeners(0, found.signal, signal, stopNow);
  const started: string[] = [];
  const judged = new Map<Plan, string>();
  const errors: DspError[] = [];

  async function runJob(plan: Plan, worker: Worker): Promise<void> {
    const onEvent = (event: ShardEvent): void => {
      if (event.kind === 'folder') started.push(event.folder);
      if (event.kind === 'collision')
        collided.abort(usageError(`--jobs: ${event.message}`, event.hint));
      work.onEvent(plan, event);
    };
    const task: Task = {
      mode: 'run',
      plan,
      shard: settings,
      outFolder,
      secondsMax: shardSecondsMax,
    };
    const outcome = await worker.run(task, signal, onNote, { onEvent, endSteps: found.signal });
    if (stopNow.aborted) return;
    if (outcome.how !== 'judged') {
      work.onEnd(plan, outcome.how);
      const errorOf = outcome.how === 'failed' ? environmentError : harnessError;
      if (!signal.aborted) errors.push(errorOf(`${shardLabel(plan)}: ${outcome.message}`));
      return;
    }
    const { verdict } = outcome;
    judged.set(plan, outcome.folder!);
    work.onEnd(
      plan,
      found.signal.aborted && verdict.verdict === 'unknown' ? 'stopped' : verdict.verdict,
    );
    const isLast = judged.size + errors.length === plans.length;
    if (isLast || found.signal.aborted || !endsSweep(plan, verdict, settings)) return;
    onNote(`${shardLabel(plan)} has a violation: the others end after their current step`);
    found.abort();
  }

  const open = (): Worker => openWorker({ memoryMegabytes: memoryMegabytesOf(plans[0]!) });
  await workThrough(plans, runJob, { workers: plans.length, open, signal, stopNow });
  if (collided.signal.aborted) {
    for (const folder of started) rmSync(folder, { recursive: true, force: true });
    throw collided.signal.reason;
  }
  const folders = plans.flatMap((plan) => judged.get(plan) ?? []);
  return { folders, errors, [Symbol.dispose]: () => {} };
};

/** Whether a whole sweep would have ended at this verdict. A simulated one runs all its steps. */
function endsSweep(plan: Plan, verdict: BriefVerdict, settings: ShardSettings): boolean {
  if (traitsOf(plan.runtime).isVirtual) return false;
  if (sweepSettingsOf(plan).keepsGoing && !settings.stopOnViolation) return false;
  return failureKindsOf(verdict).some(
    (kind) => verdictIn(kind.fingerprint) === 'invalid' && fails(kind, settings.policy),
  );
}
