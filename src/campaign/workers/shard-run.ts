/** Runs one shard of a sweep inside a worker process, as `dsp test` would run it. */
import { rmSync } from 'node:fs';
import type { DspError } from '../../core/errors.ts';
import type { Plan } from '../../core/model/plan.ts';
import { type RunResult, runPlan } from '../../run/run.ts';
import type { RunOptions } from '../../run/run-options.ts';
import { violationOptions } from '../violation-options.ts';
import type { ShardEvent, ShardSettings } from './task.ts';

/** Rejects, and leaves no folder, if the cluster has to share its host with others and cannot. */
export async function runShard(
  plan: Plan,
  { policy, mayRunAlone, ...settings }: ShardSettings,
  options: RunOptions,
  send: (event: ShardEvent) => void,
): Promise<RunResult> {
  const collided = new AbortController();
  const folders: string[] = [];
  const onCollision = (error: DspError): void => {
    if (!collided.signal.aborted)
      send({ kind: 'collision', message: error.message, hint: error.hint });
    if (!mayRunAlone) collided.abort(error);
  };
  try {
    const result = await runPlan(plan, {
      ...options,
      ...settings,
      ...violationOptions(policy, (line, stoppedBy) =>
        send({ kind: 'violation', line, stoppedBy }),
      ),
      onProgress: ({ step, progress }) =>
        send({
          kind: 'step',
          step: progress?.step?.name ?? step,
          workLeft: progress?.step?.workLeft,
        }),
      onFolder(folder) {
        folders.push(folder);
        send({ kind: 'folder', folder });
      },
      onSecretKept: (line) => send({ kind: 'secret-kept', line }),
      onCollision,
      signal: AbortSignal.any([options.signal, collided.signal]),
      stopNow: AbortSignal.any([options.stopNow, collided.signal]),
    });
    collided.signal.throwIfAborted();
    return result;
  } finally {
    if (collided.signal.aborted)
      for (const folder of folders) rmSync(folder, { recursive: true, force: true });
  }
}
