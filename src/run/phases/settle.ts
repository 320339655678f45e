/**
 * Waits until a cluster is settled: its nodes respond, and their statuses are consistent by the
 * system's own rule.
 *
 * This happens at set-up, before clients connect, and again after recovery. There the cluster must
 * stay settled for a while before the final reads: a deposed leader may learn of its successor
 * seconds after healing, and then loses the writes that only it had.
 */
import { runningNodes } from '../../../nemeses/leader.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { areSettled } from '../../core/model/roles.ts';
import type { Cluster, Nodes } from '../../core/seams/runtime.ts';
import type { NodeStatus, System } from '../../core/seams/system.ts';
import { nsPerMs, nsPerSecond, sleep } from '../../core/time.ts';

const startPollMs = 50;
const quietPollMs = 200;
/** The number of status requests to a silent node in one poll, once retries are on. */
const attemptsMax = 5;

/**
 * Resolves when all nodes have settled, or with the problem when that takes longer than
 * `boundSeconds`.
 */
export async function settle(
  cluster: Cluster,
  system: System,
  boundSeconds: number,
  signal: AbortSignal,
): Promise<Unsettled | undefined> {
  const { clock, nodes } = cluster;
  const deadline = clock.now() + boundSeconds * nsPerSecond;
  for (;;) {
    signal.throwIfAborted();
    const { isSettled, statuses } = await pollStatuses(cluster, system, nodes.ids);
    if (isSettled) return undefined;
    if (clock.now() > deadline) return unsettled(nodes.ids, statuses);
    await sleep(clock, startPollMs * nsPerMs, signal);
  }
}

export interface QuietPeriod {
  /** How long the cluster must stay settled, under the same leader if it has any. */
  readonly quietSeconds: number;
  /**
   * On the cluster's clock: the quiet period must have begun by then. If the wait itself begins
   * later, a cluster that is found settled at once was settled in time.
   */
  readonly deadlineNs: number;
  /** From this time on, failed status requests are retried. By default they are not. */
  readonly retryFromNs?: number;
}

/** The nodes' last statuses, if they did not settle. */
export interface Unsettled {
  /** The leader that each node reports, or null. */
  readonly leaders: Readonly<Record<NodeId, NodeId | null>>;
  /** Running nodes that did not respond. */
  readonly silent: readonly NodeId[];
}

/**
 * Resolves with the problem when the deadline has passed, or with undefined when the cluster was
 * quiet or `signal` has aborted.
 */
export async function waitForQuiet(
  cluster: Cluster,
  system: System,
  { quietSeconds, deadlineNs, retryFromNs = Infinity }: QuietPeriod,
  signal: AbortSignal,
): Promise<Unsettled | undefined> {
  const { clock } = cluster;
  /**
   * The time by which the quiet period must have begun: the deadline, or the first poll if that is
   * later.
   */
  let latestStartNs: number | undefined;
  /** The current settled stretch. It starts anew when the reported leaders change. */
  let quiet: { readonly sinceNs: number; readonly leaders: string } | undefined;
  /** What the previous poll found, if the cluster was not settled or a node was silent. */
  let problem: Unsettled | undefined;
  while (!signal.aborted) {
    // A node that has crashed and was not restarted is not waited for.
    const running = await runningNodes(cluster.nodes);
    const attempts = clock.now() < retryFromNs ? 1 : attemptsMax;
    const { isSettled, statuses } = await pollStatuses(cluster, system, running, attempts);
    const nowNs = clock.now();
    latestStartNs ??= Math.max(deadlineNs, nowNs);
    const leaders = statuses.map(({ leader }) => leader).join();
    if (!isSettled) quiet = undefined;
    else if (quiet?.leaders !== leaders) quiet = { sinceNs: nowNs, leaders };
    const remainingNs = (quiet?.sinceNs ?? nowNs) + quietSeconds * nsPerSecond - nowNs;
    if (quiet !== undefined && remainingNs <= 0) return undefined;
    // Settled after the deadline: report the previous poll, where a node may only have been silent.
    if (quiet !== undefined && quiet.sinceNs > latestStartNs)
      return problem ?? unsettled(running, statuses);
    const allAgree = isSettled && statuses.length === running.length;
    problem = allAgree ? undefined : unsettled(running, statuses);
    if (!isSettled && nowNs >= latestStartNs) return problem;
    await sleep(clock, Math.min(quietPollMs * nsPerMs, Math.max(remainingNs, nsPerMs)));
  }
  return undefined;
}

/**
 * Asks the nodes for their statuses. Periodic workers, which exit and are started again, are not
 * asked.
 */
async function pollStatuses(
  { nodes, topology }: Cluster,
  system: System,
  polled: readonly NodeId[],
  attempts = 1,
) {
  const awaited = polled.filter((node) => !nodes.supervision?.isPeriodic(node));
  const responses = await Promise.all(awaited.map((node) => statusOf(nodes, node, attempts)));
  const statuses = responses.filter((status) => status !== undefined);
  return { statuses, isSettled: areSettled({ system, topology }, awaited, statuses) };
}

function statusOf(nodes: Nodes, node: NodeId, attempts: number): Promise<NodeStatus | undefined> {
  const response = nodes.status(node);
  return attempts === 1
    ? response
    : response.then((status) => status ?? statusOf(nodes, node, attempts - 1));
}

function unsettled(running: readonly NodeId[], statuses: readonly NodeStatus[]): Unsettled {
  const leaders = Object.fromEntries(statuses.map(({ node, leader }) => [node, leader ?? null]));
  return { leaders, silent: running.filter((node) => !(node in leaders)) };
}
