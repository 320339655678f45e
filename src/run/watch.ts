/** Reports the progress of a run about twice a second, in real time. */
import type { NodeId } from '../core/model/ids.ts';
import type { Cluster, Runtime } from '../core/seams/runtime.ts';
import { nsPerSecond } from '../core/time.ts';
import { findLeader } from '../../nemeses/leader.ts';
import type { Interpreter } from './interpreter/interpreter.ts';
import type { Progress } from './interpreter/progress.ts';

/**
 * The steps of a run as its watcher sees them. The first and the last two are not phases of the
 * history.
 */
export interface RunSnapshot {
  readonly step:
    | 'set-up'
    | 'load'
    | 'heal'
    | 'recover'
    | 'settle'
    | 'final-reads'
    | 'stop'
    | 'check';
  readonly elapsedSeconds: number;
  readonly progress: Progress | undefined;
  readonly leader: NodeId | undefined;
}

const watchIntervalMs = 500;

export interface Watch extends AsyncDisposable {
  /** Starts to report the interpreter's progress. Without a cluster, its leader is not polled. */
  follow(interpreter: Interpreter, cluster: Cluster | undefined): void;
  /** Makes further reports show the step `stop`. */
  stopping(): void;
}

/**
 * Calls `onProgress` at intervals until it is disposed of. It requests the leader at most once per
 * report, and never under the simulator, where a request would change the run.
 */
export function watchRun(
  { clock, isVirtual }: Runtime,
  originNs: number,
  onProgress: ((snapshot: RunSnapshot) => void) | undefined,
): Watch {
  let interpreter: Interpreter | undefined;
  let cluster: Cluster | undefined;
  let leader: NodeId | undefined;
  let stopping = false;
  let isPolling = false;
  const pollLeader = async ({ nodes }: Cluster): Promise<void> => {
    if (isPolling) return;
    isPolling = true;
    const found = await findLeader(nodes).catch(() => undefined);
    leader = found?.isKnown === true ? found.leader : undefined;
    isPolling = false;
  };
  const show = (): void => {
    const progress = interpreter?.progress();
    const step = stopping ? 'stop' : ((progress?.phase ?? 'set-up') as RunSnapshot['step']);
    const elapsedSeconds = (clock.now() - originNs) / nsPerSecond;
    onProgress?.({ step, elapsedSeconds, progress, leader });
  };
  const report = (): void => {
    show();
    const isUp = !stopping && interpreter?.progress().phase !== 'done';
    if (cluster !== undefined && isUp && !isVirtual) void pollLeader(cluster);
  };
  const timer = onProgress === undefined ? undefined : setInterval(report, watchIntervalMs);
  return {
    follow(started, running) {
      interpreter = started;
      cluster = running;
      started.onStep = onProgress && show;
    },
    stopping: () => void (stopping = true),
    [Symbol.asyncDispose]: async () => clearInterval(timer),
  };
}
