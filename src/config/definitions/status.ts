/** Decides whether a user's nodes are ready and settled, with the functions of their definition. */
import type { Role } from '../../core/seams/role.ts';
import type { StatusContext } from './define-server.ts';
import type { SystemDefinition } from './define-system.ts';
import { clientsHost, type Link, type NodeId } from '../../core/model/ids.ts';
import { realSurroundings, type Surroundings } from '../../core/seams/surroundings.ts';
import type { Address, NodeStatus, ProbeScript } from '../../core/seams/system.ts';
import { formatAddress } from '../../network/links/addresses.ts';
import { probeLink } from '../../network/links/probe.ts';

type Told = {
  readonly [Name in 'ready' | 'status' | 'settled']?: SystemDefinition[Name] | undefined;
};

const surroundingsByQuestion = new WeakMap<StatusContext, Surroundings>();

/** For the `ready` of dsp's own roles. A user's code gets simulated sockets by its imports. */
export const surroundingsOf = (asked: StatusContext): Surroundings =>
  surroundingsByQuestion.get(asked) ?? realSurroundings;

/** Rejects while the node is not ready, and when it has not answered in time. */
export const statusOf =
  (
    { ready, status }: Told,
    clientProbe: ProbeScript | undefined,
    surroundings: Surroundings = realSurroundings,
  ): Role['status'] =>
  (address, timeoutMs, node, options) => {
    const signal = surroundings.timeout(timeoutMs);
    const asked: StatusContext = { node, options, signal };
    surroundingsByQuestion.set(asked, surroundings);
    const answer = async (): Promise<NodeStatus> => {
      if (ready !== undefined) {
        if ((await ready(address, asked)) === false) throw new Error('not ready');
      } else if (status === undefined && clientProbe !== undefined)
        await answers(address, clientProbe, timeoutMs, node, surroundings);
      const { leader, generation = 0, held } = (await status?.(address, asked)) ?? {};
      return {
        node,
        role: roleOf(node, leader),
        leader: leader as NodeId | undefined,
        generation,
        ...(held === undefined ? {} : { held }),
      };
    };
    return Promise.race([answer(), rejection(signal)]);
  };

/**
 * By default a cluster has settled when every node answers and, if they report a leader, all name
 * the same one.
 */
export const settledOf = ({ status, settled }: Told): Role['settled'] =>
  settled ??
  ((statuses, nodes) => {
    if (statuses.length < nodes) return false;
    const leaders = new Set(statuses.map(({ leader }) => leader));
    return status === undefined || (leaders.size === 1 && !leaders.has(undefined));
  });

/**
 * Probes the node. An open port alone proves nothing: a proxy before the node may accept the
 * connection.
 */
async function answers(
  address: Address,
  script: ProbeScript,
  timeoutMs: number,
  node: NodeId,
  surroundings: Surroundings,
): Promise<void> {
  const link: Link = { from: clientsHost, to: node };
  const { forward, unconnected } = await probeLink(link, address, script, timeoutMs, surroundings);
  if (forward === 'open') return;
  const where = formatAddress(address);
  if (forward === 'silent') throw new Error(`${where} did not respond to the probe`);
  throw new Error(
    unconnected
      ? `the connection to ${where} was refused`
      : `${where} closed the connection and did not respond to the probe`,
  );
}

const roleOf = (node: NodeId, leader: string | undefined): NodeStatus['role'] => {
  if (leader === undefined) return 'member';
  return leader === node ? 'leader' : 'follower';
};

const rejection = (signal: AbortSignal): Promise<never> =>
  new Promise((_, reject) =>
    signal.addEventListener('abort', () => reject(signal.reason as Error), { once: true }),
  );
