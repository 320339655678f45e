/** Records each new leader or generation of a role, by polling the nodes' statuses. */
import type { Election } from '../../../checkers/loops/series.ts';
import type { RoleNodes } from '../../core/model/topology.ts';
import type { Nodes } from '../../core/seams/runtime.ts';
import type { NodeStatus } from '../../core/seams/system.ts';
import { type Clock, clockMs, nsPerMs, sleep } from '../../core/time.ts';

const pollMs = { usual: 250, max: 2000 };
/** A status that is always slow, such as one that runs a program, is requested less often. */
const pauseFactor = 10;

interface PolledCluster {
  readonly nodes: Pick<Nodes, 'status'>;
  readonly clock: Clock;
}

/**
 * Rejects when `signal` aborts. Only the leader is asked for as long as it claims to lead. So a
 * candidate that never wins counts for nothing, and nor do further leaders, as of other shards.
 */
export async function pollElections(
  { nodes, clock }: PolledCluster,
  role: Pick<RoleNodes, 'name' | 'nodes'>,
  record: (election: Election) => void,
  signal: AbortSignal,
): Promise<never> {
  let known: NodeStatus | undefined;
  let wasLeaderless = false;
  let quickestMs = pollMs.max;
  for (;;) {
    const sentMs = clockMs(clock);
    const own = known && (await nodes.status(known.node));
    const statuses = isLeader(own)
      ? [own]
      : await Promise.all(role.nodes.map((node) => nodes.status(node)));
    signal.throwIfAborted();
    const [leader] = statuses.filter(isLeader).toSorted((a, b) => b.generation - a.generation);
    if (leader === undefined) wasLeaderless ||= !statuses.includes(undefined);
    else {
      const { node, generation } = leader;
      // A leader that did not respond may still lead, beside the one that was found.
      const isReplaced = own !== undefined && node !== own.node;
      if (known !== undefined && (isReplaced || generation > known.generation))
        record({ role: role.name, leader: node, generation, wasLeaderless });
      known = leader;
      wasLeaderless = false;
    }
    if (statuses.some(Boolean)) quickestMs = Math.min(quickestMs, clockMs(clock) - sentMs);
    // A role that has never had a leader probably has none by design.
    const waitMs = known ? Math.max(pollMs.usual, pauseFactor * quickestMs) : pollMs.max;
    await sleep(clock, Math.round(Math.min(waitMs, pollMs.max) * nsPerMs), signal);
  }
}

const isLeader = (status: NodeStatus | undefined): status is NodeStatus =>
  status?.role === 'leader';
