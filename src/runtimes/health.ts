/** The controller's requests to nodes for their status, which use no link. */
import type { NodeId } from '../core/model/ids.ts';
import { roleAt } from '../core/model/roles.ts';
import type { HealthRequest, Role } from '../core/seams/role.ts';
import type { ClusterSpec } from '../core/seams/runtime.ts';
import type { NodeAddress, NodeStatus } from '../core/seams/system.ts';
import { type Clock, hostClock } from '../core/time.ts';
import type { RunningNode } from './running-node.ts';

type Ask<Answer> = (running: RunningNode, timeoutMs: number, node: NodeId) => Promise<Answer>;

/** How the controller requests a node's status, and the clock for its timeouts. */
export interface HealthChecks {
  readonly clock: Clock;
  /** Replaces the address of a running node. */
  readonly addressOf?: ((node: NodeId) => NodeAddress) | undefined;
  /** Rejects when the node has not answered in time. */
  readonly status: Ask<NodeStatus>;
  /** Replaces `status` until the nodes are set up, for systems with a `setUp`. */
  readonly canBeSetUp?: Ask<unknown>;
}

/** Requests the status at the nodes' addresses, with timeouts in the host's time. */
export function atTheirAddresses(
  spec: ClusterSpec,
  addressOf?: (node: NodeId) => NodeAddress,
): HealthChecks {
  const ask =
    <Answer>(requestOf: (role: Role) => HealthRequest<Answer>): Ask<Answer> =>
    ({ address }, timeoutMs, node) =>
      requestOf(roleAt(spec, node))(addressOf?.(node) ?? address, timeoutMs, node, spec.options);
  return {
    clock: hostClock,
    addressOf,
    status: ask(({ status }) => status),
    ...(spec.system.setUp && { canBeSetUp: ask(({ canBeSetUp, status }) => canBeSetUp ?? status) }),
  };
}

/** Requests resolve with undefined where they fail. */
export interface NodeHealth {
  readonly status: (node: NodeId) => Promise<NodeStatus | undefined>;
  /** The request that decides whether a node of a new cluster is ready. */
  readonly firstRequest: (node: NodeId) => Promise<unknown>;
  /** The error of the last request to the node that failed. */
  lastError(node: NodeId): unknown;
  readonly lastKnownLeader: () => NodeId | undefined;
}

/** `running` has each node's latest process; `onAnswer` is called for each status. */
export function nodeHealth(
  spec: ClusterSpec,
  { status: ask, canBeSetUp }: HealthChecks,
  running: ReadonlyMap<NodeId, RunningNode>,
  onAnswer: (node: NodeId, asked: RunningNode) => void,
): NodeHealth {
  const errors = new Map<NodeId, unknown>();
  const healthy = new WeakSet<RunningNode>();
  let lastLeader: Pick<NodeStatus, 'leader' | 'generation'> | undefined;

  /** A node's own check is needed until it has passed. A worker can be asked nothing else. */
  const check = async (asked: RunningNode): Promise<void> => {
    if (!healthy.has(asked)) await asked.checkHealth?.();
    if ((await asked.state()) !== 'running') throw new Error('it is not running');
  };

  const status = async (node: NodeId): Promise<NodeStatus | undefined> => {
    const asked = running.get(node);
    if (asked === undefined) return undefined;
    try {
      const isWorker = roleAt(spec, node).ports === undefined;
      if (isWorker || (asked.checkHealth && !healthy.has(asked))) await check(asked);
      const answer = await ask(asked, spec.statusTimeoutMs, node);
      healthy.add(asked);
      onAnswer(node, asked);
      const { leader, generation } = answer;
      if (leader !== undefined && generation >= (lastLeader?.generation ?? generation))
        lastLeader = { leader, generation };
      return answer;
    } catch (error) {
      errors.set(node, error);
      return undefined;
    }
  };

  const beforeSetUp = async (node: NodeId): Promise<true | undefined> => {
    const asked = running.get(node)!;
    try {
      if (asked.checkHealth) await check(asked);
      await canBeSetUp!(asked, spec.statusTimeoutMs, node);
      return true;
    } catch (error) {
      errors.set(node, error);
      return undefined;
    }
  };

  return {
    status,
    firstRequest: canBeSetUp ? beforeSetUp : status,
    lastError: (node) => errors.get(node),
    lastKnownLeader: () => lastLeader?.leader,
  };
}
