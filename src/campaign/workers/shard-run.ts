/** Runs one shard of a sweep inside a worker process, as `dsp test` would run it. */
import { rmSync } from 'node:fs';
import type { DspError } from '../../core/errors.ts';
import type { Plan } from '../../core/model/plan.ts';
import { type RunResult, runPlan } from '../../run/run.ts';
import type { RunOptions } from '../../run/run-options.ts';
import { hasBegunLoad } from '../../run/shared-host.ts';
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
  let hasPrivateWrites = false;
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
      onPrivateWrites: () => (hasPrivateWrites = true),
      signal: AbortSignal.any([options.signal, collided.signal]),
      stopNow: AbortSignal.any([options.stopNow, collided.signal]),
    });
    collided.signal.throwIfAborted();
    // The configuration's own code sees the host's files, and may need one that a node has written.
    if (mayRunAlone && hasPrivateWrites && !hasBegunLoad(result.verdict))
      send({ kind: 'collision', message: 'its nodes wrote files that only they could see' });
    return result;
  } finally {
    if (collided.signal.aborted)
      for (const folder of folders) rmSync(folder, { recursive: true, force: true });
  }
}
