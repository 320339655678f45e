/** Waits until a launched node is ready, or until a job has finished. */
import type { NodeId } from '../core/model/ids.ts';
import { roleAt, usesEnv } from '../core/model/roles.ts';
import { roleOf, serviceNodes } from '../core/model/topology.ts';
import type { ClusterSpec } from '../core/seams/runtime.ts';
import { errorLineIn } from './error-line.ts';
import { type Clock, nsPerMs, sleep } from '../core/time.ts';
import {
  didNotAnswer,
  diedAtStart,
  type FailedStart,
  jobFailed,
  jobTimedOut,
} from './failed-start.ts';
import type { RunningNode } from './running-node.ts';
import { type Activity, StartDeadline } from './start-activity.ts';

const dependentPollMs = 100;
const dependentWaitMs = 2000;

export interface Startup extends FailedStart {
  readonly started: RunningNode;
  readonly clock: Clock;
  readonly timeoutMs: number;
  /** Present if the timeout is extended while the node is active. */
  readonly activity?: Activity;
  /** The end of each of its output streams since this launch. */
  readonly output: () => string[];
  /** The error of the last request to it. */
  lastError(): unknown;
  hasFaultyDisk(): boolean;
}

/** Extends a first start by the role's start period, and for as long as the node is active. */
export function allowingSlowStart(
  startup: Startup,
  spec: ClusterSpec,
  running: ReadonlyMap<NodeId, RunningNode>,
): Startup {
  const { node, started } = startup;
  if (!spec.awaitsSlowStarts || roleAt(spec, node).external) return startup;
  const { dependsOn = [], startPeriodSeconds = 0 } = roleAt(spec, node);
  const needed = serviceNodes(spec.topology).filter((id) =>
    dependsOn.includes(roleOf(spec.topology, id)!.name),
  );
  const cpuOf = async (id: NodeId) =>
    (await running
      .get(id)
      ?.cpuSeconds?.()
      .catch(() => 0)) ?? 0;
  const activity: Activity = {
    output: startup.output,
    cpuSeconds: async () =>
      (await Promise.all([node, ...needed].map(cpuOf))).reduce((a, b) => a + b),
    onProgress(seconds) {
      // A wait in virtual time needs no progress line.
      if (started.cpuSeconds)
        spec.warn?.(`still waiting for ${node} after ${seconds} s; its logs are in nodes/${node}`);
    },
  };
  return { ...startup, timeoutMs: startup.timeoutMs + startPeriodSeconds * 1000, activity };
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
  const deadline = new StartDeadline(clock, timeoutMs, startup.activity);
  let ended: string | undefined;
  const end = started.ended.then((how) => void (ended = how));
  // A user's status code may wait forever for a server that has ended.
  const ask = usesEnv(system) ? question : () => Promise.race([question(node), end]);
  while ((await ask(node)) === undefined) {
    signal?.throwIfAborted();
    if (ended !== undefined && startup.hasFaultyDisk()) return false;
    if (ended !== undefined) throw diedAtStart(startup, ended, errorLineIn(startup.output()));
    if ((await started.state()) === 'paused') return false;
    if (deadline.hasPassed()) throw didNotAnswer(startup, deadline.limitMs, startup.lastError());
    await deadline.pause();
  }
  return true;
}

/** Resolves when the job has exited with 0. */
export async function untilFinished(job: Startup, signal: AbortSignal): Promise<void> {
  const { started, clock, timeoutMs } = job;
  const deadline = new StartDeadline(clock, timeoutMs, job.activity);
  let ended: string | undefined;
  void started.ended.then((how) => (ended = how));
  for (;;) {
    if (ended === 'exit code 0') return;
    if (ended !== undefined) throw jobFailed(job, ended, errorLineIn(job.output()));
    if (deadline.hasPassed()) throw jobTimedOut(job, deadline.limitMs);
    await deadline.pause(signal);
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
