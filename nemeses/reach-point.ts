/** What all faults at a point share: set a trap on each target, lead it there, and wait. */
import type { NodeId } from '../src/core/model/ids.ts';
import type { CrashPoints } from '../src/core/seams/host-faults.ts';
import type { FaultReport } from '../src/core/seams/nemesis.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import { nsPerMs, sleep } from '../src/core/time.ts';
import { attemptAll } from './attempt.ts';
import { disksOf } from './clocks-and-disks.ts';
import { nodeStates } from './node-states.ts';

/** The fields of a `start` that say how its nodes get to the point. */
export interface PointApproach {
  /** `start` starts the targets, which another fault has ended. `stop` shuts them down. */
  readonly during?: 'start' | 'stop';
  /** The length of the action that leads to the point, by which the time limit grows. */
  readonly actionMs?: number;
  /** How long running targets may take to reach the point, besides `actionMs`. */
  readonly waitMs?: number;
}

export interface Reached<Result> {
  /** For each node that reached the point, in that order, the result of its trap. */
  readonly results: ReadonlyMap<NodeId, Result>;
  readonly failures: readonly string[];
  /** The time since the first node reached it. */
  readonly elapsedMs: () => number;
}

const defaultWaitMs = 5000;
/** Leaves time to end the fault before the interpreter gives up on it. */
const longestWaitMs = 45_000;
/** Once one target is there, the others get this long. Starts drift further apart. */
const othersMsMax = { running: 100, starting: 1000 };
/** Some servers respond before their recovery is complete. */
const afterStartMs = 700;

export const crashPointsOf = (cluster: Cluster): CrashPoints => disksOf(cluster).crashPoints!;

/**
 * `trap` resolves when the node is at the point, or with undefined if the node is spared and after
 * `CrashPoints.cancel`. `untilMissed` resolves if there is no use in waiting any longer.
 */
export async function reachPoint<Result>(
  cluster: Cluster,
  targets: readonly NodeId[],
  { during, actionMs = 0, waitMs = defaultWaitMs }: PointApproach,
  trap: (node: NodeId) => Promise<Result | undefined>,
  untilMissed?: (signal: AbortSignal) => Promise<void>,
): Promise<Reached<Result>> {
  const wait = (ms: number, { signal }: AbortController): Promise<void> =>
    sleep(cluster.clock, ms * nsPerMs, signal).catch(() => {});
  const results = new Map<NodeId, Result>();
  const [first, all] = [new AbortController(), new AbortController()];
  let firstNs: number | undefined;
  const elapsedMs = (): number =>
    firstNs === undefined ? 0 : Math.ceil((cluster.clock.now() - firstNs) / nsPerMs);
  const trapping = attemptAll(targets, async (node) => {
    const result = await trap(node);
    if (result === undefined) return;
    results.set(node, result);
    firstNs ??= cluster.clock.now();
    first.abort();
  }).finally(() => all.abort());
  untilMissed?.(first.signal).then(
    () => first.abort(),
    () => {},
  );
  // The trap makes a start fail. If a node fails by itself, that is recorded as its exit.
  const leading = during && attemptAll(targets, (node) => leadThrough(cluster, node, during));
  void leading
    ?.then(() => wait(during === 'start' ? afterStartMs + actionMs : 0, first))
    .then(() => first.abort());
  await wait(during ? longestWaitMs : Math.min(waitMs + actionMs, longestWaitMs), first);
  first.abort();
  if (results.size > 0) await wait(othersMsMax[during ? 'starting' : 'running'], all);
  const cancelFailures = await attemptAll(targets, (node) => crashPointsOf(cluster).cancel(node));
  const failures = [...cancelFailures, ...(await trapping)];
  // A node that is still shutting down would not be started again by the healing.
  if (during === 'stop') await leading;
  return { results, failures, elapsedMs };
}

async function leadThrough(cluster: Cluster, node: NodeId, phase: 'start' | 'stop'): Promise<void> {
  // A disk handles its messages in order, so the trap is set when this one has its reply.
  await disksOf(cluster).activity(node);
  if (phase === 'start') return cluster.nodes.restart(node);
  await (
    await cluster.nodes.terminate(node)
  )?.ended;
}

/**
 * The report of a fault whose point no node has reached. Its evidence lacks `at`. A shutdown has
 * happened all the same, so that fault is not skipped.
 */
export async function unreachedReport(
  cluster: Cluster,
  targets: readonly NodeId[],
  { during }: PointApproach,
  description: string,
): Promise<FaultReport<Readonly<Record<string, unknown>>>> {
  const why = `no node reached the point ${description}`;
  if (during !== 'stop') return { outcome: 'skipped', evidence: { why } };
  return { outcome: 'installed', evidence: { why, after: await nodeStates(cluster, targets) } };
}
