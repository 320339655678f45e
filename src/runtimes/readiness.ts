/** Waits until a launched node is ready, or until a job has finished. */
import type { NodeId } from '../core/model/ids.ts';
import { usesEnv } from '../core/model/roles.ts';
import { type Clock, nsPerMs, sleep } from '../core/time.ts';
import {
  didNotAnswer,
  diedAtStart,
  type FailedStart,
  jobFailed,
  jobTimedOut,
} from './failed-start.ts';
import type { RunningNode } from './running-node.ts';

const readyPollMs = 20;
const dependentPollMs = 100;
const dependentWaitMs = 2000;

export interface Startup extends FailedStart {
  readonly started: RunningNode;
  readonly clock: Clock;
  readonly timeoutMs: number;
  /** The line of its output since this launch that explains an exit. */
  errorLine(): string | undefined;
  /** The error of the last request to it. */
  lastError(): unknown;
  hasFaultyDisk(): boolean;
}

/** The request that decides whether a node is ready; undefined means that there was no answer. */
export type Question = (node: NodeId) => Promise<unknown>;

/**
 * Resolves with true when the node answers, and with false when it is paused by a nemesis that will
 * resume it, or has ended because of its disk. Throws when it ends otherwise or takes too long.
 */
export async function untilReady(
  startup: Startup,
  question: Question,
  signal?: AbortSignal,
): Promise<boolean> {
  const { node, system, started, clock, timeoutMs } = startup;
  const deadline = clock.now() + timeoutMs * nsPerMs;
  let ended: string | undefined;
  const end = started.ended.then((how) => void (ended = how));
  // A user's status code may wait forever for a server that has ended.
  const ask = usesEnv(system) ? question : () => Promise.race([question(node), end]);
  while ((await ask(node)) === undefined) {
    signal?.throwIfAborted();
    if (ended !== undefined && startup.hasFaultyDisk()) return false;
    if (ended !== undefined) throw diedAtStart(startup, ended, startup.errorLine());
    if ((await started.state()) === 'paused') return false;
    if (clock.now() > deadline) throw didNotAnswer(startup, timeoutMs, startup.lastError());
    await sleep(clock, readyPollMs * nsPerMs);
  }
  return true;
}

/** Resolves when the job has exited with 0. */
export async function untilFinished(job: Startup, signal: AbortSignal): Promise<void> {
  const { started, clock, timeoutMs } = job;
  const deadline = clock.now() + timeoutMs * nsPerMs;
  let ended: string | undefined;
  void started.ended.then((how) => (ended = how));
  for (;;) {
    if (ended === 'exit code 0') return;
    if (ended !== undefined) throw jobFailed(job, ended, job.errorLine());
    if (clock.now() > deadline) throw jobTimedOut(job, timeoutMs);
    await sleep(clock, readyPollMs * nsPerMs, signal);
  }
}

/**
 * For a restarted node that may have to wait for others, which a fault keeps down. Resolves when
 * `isWaiting` is false, or after a short time; it is then still called in the background.
 */
export async function untilReadyOrLater(
  isWaiting: () => Promise<boolean>,
  clock: Clock,
): Promise<void> {
  const watch = async () => {
    while (await isWaiting()) await sleep(clock, dependentPollMs * nsPerMs);
  };
  const waited = Promise.withResolvers<void>();
  const cancel = clock.after(dependentWaitMs * nsPerMs, waited.resolve);
  await Promise.race([watch(), waited.promise]).finally(cancel);
}
