/**
 * Waits until a launched node is ready, or until a job (a node that is meant to exit, such as a
 * migration) has finished.
 */
import type { NodeId } from '../core/model/ids.ts';
import { cleanExit } from '../core/model/node-exit.ts';
import { roleAt, usesEnv } from '../core/model/roles.ts';
import { roleOf, serviceNodes } from '../core/model/topology.ts';
import type { ClusterSpec } from '../core/seams/runtime.ts';
import { errorLineIn } from './error-line.ts';
import { type Clock, nsPerMs, sleep } from '../core/time.ts';
import {
  didNotRespond,
  exitedDuringStartup,
  type FailedStart,
  jobFailed,
  jobTimedOut,
} from './failed-start.ts';
import type { RunningNode } from './running-node.ts';
import { type Activity, type RoleActivity, StartDeadline } from './start-activity.ts';

/** How often `untilReadyOrLater` polls, and how long its caller waits. */
const dependentPollMs = 100;
const dependentWaitMs = 2000;

export interface Startup extends FailedStart {
  readonly started: RunningNode;
  readonly clock: Clock;
  readonly timeoutMs: number;
  /** Present if the timeout is extended while the node is active. */
  readonly activity?: Activity;
  /** The tail of each of the node's output streams since this launch. */
  readonly output: () => string[];
  /** The error of the last request to the node. */
  lastError(): unknown;
  hasFaultyDisk(): boolean;
}

/** Extends a first start by the role's start period, and for as long as its role is active. */
export function allowingSlowStart(
  startup: Startup,
  spec: ClusterSpec,
  running: ReadonlyMap<NodeId, RunningNode>,
  roles: ReadonlyMap<string, RoleActivity>,
): Startup {
  const { node, started } = startup;
  if (!spec.awaitsSlowStarts || roleAt(spec, node).external) return startup;
  const { dependsOn = [], startPeriodSeconds = 0 } = roleAt(spec, node);
  const dependencies = serviceNodes(spec.topology).filter((id) =>
    dependsOn.includes(roleOf(spec.topology, id)!.name),
  );
  const cpuOf = async (id: NodeId) =>
    (await running
      .get(id)
      ?.cpuSeconds?.()
      .catch(() => 0)) ?? 0;
  const activity: Activity = {
    output: startup.output,
    // Recorded simulations keep the deadline of each node.
    ...(started.cpuSeconds && { role: roles.get(roleOf(spec.topology, node)!.name)! }),
    cpuSeconds: async () =>
      (await Promise.all([node, ...dependencies].map(cpuOf))).reduce((a, b) => a + b),
    onProgress(seconds) {
      // Simulated nodes have no `cpuSeconds`, and a wait in virtual time needs no progress line.
      if (started.cpuSeconds)
        spec.warn?.(`still waiting for ${node} after ${seconds} s; its logs are in nodes/${node}`);
    },
  };
  return { ...startup, timeoutMs: startup.timeoutMs + startPeriodSeconds * 1000, activity };
}

/** The request that decides whether a node is ready. Resolves with undefined if it is not. */
export type ReadinessProbe = (node: NodeId) => Promise<unknown>;

/**
 * Resolves with true when the node responds. Resolves with false if a nemesis has paused it, or it
 * has exited because of a disk fault. Throws if it exits otherwise, or takes too long.
 */
export async function untilReady(
  startup: Startup,
  probe: ReadinessProbe,
  signal?: AbortSignal,
): Promise<boolean> {
  const { node, system, started, clock, timeoutMs } = startup;
  const deadline = new StartDeadline(clock, timeoutMs, startup.activity);
  let exitStatus: string | undefined;
  const end = started.ended.then((status) => void (exitStatus = status));
  // A user's status code may wait forever for a server that has ended, so it races the exit. dsp's
  // own demo programs (`usesEnv`) do not need that.
  const request = usesEnv(system) ? probe : () => Promise.race([probe(node), end]);
  while ((await request(node)) === undefined) {
    signal?.throwIfAborted();
    if (exitStatus !== undefined && startup.hasFaultyDisk()) return false;
    if (exitStatus !== undefined)
      throw exitedDuringStartup(startup, exitStatus, errorLineIn(startup.output()));
    if ((await started.state()) === 'paused') return false;
    if (deadline.hasPassed()) throw didNotRespond(startup, deadline.limitMs, startup.lastError());
    await deadline.pause();
  }
  deadline.noteReady();
  return true;
}

/** Resolves when the job has exited with 0. */
export async function untilFinished(job: Startup, signal: AbortSignal): Promise<void> {
  const { started, clock, timeoutMs } = job;
  const deadline = new StartDeadline(clock, timeoutMs, job.activity);
  let exitStatus: string | undefined;
  void started.ended.then((status) => (exitStatus = status));
  for (;;) {
    if (exitStatus === cleanExit) return;
    if (exitStatus !== undefined) throw jobFailed(job, exitStatus, errorLineIn(job.output()));
    if (deadline.hasPassed()) throw jobTimedOut(job, deadline.limitMs);
    await deadline.pause(signal);
  }
}

/**
 * Waits for a restarted node that may depend on others which a fault keeps down. Resolves when
 * `isWaiting` returns false, or after a short time, in which case polling continues in the
 * background.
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
