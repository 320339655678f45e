/**
 * Finds the ports at which a Compose service listens besides its known ones, such as a peer port
 * that only its code names. In separate networks such a port is reachable and partitions cut it,
 * but other faults miss it. In a shared network it cannot be reached at all.
 */
import { type Deployment, portsOfLink } from '../../core/model/roles.ts';
import { clientsHost, type Link, type NodeId } from '../../core/model/ids.ts';
import type { SeenTraffic } from '../../core/seams/traffic.ts';

/** The ports at which each node of one role listens. */
export type OpenPorts = ReadonlyMap<NodeId, readonly number[]>;

/**
 * Returns the ports that need links. `traffic` is undefined where connections to ports without
 * links leave no trace, so that any of them may be in use.
 */
export function unlinkedPortsOf(
  deployment: Deployment,
  open: OpenPorts,
  traffic: readonly SeenTraffic[] | undefined,
): number[] {
  const gaps = deployment.topology.links
    .filter(({ from, to }) => from !== clientsHost && open.has(to))
    .flatMap((link) => {
      const linked = new Set(portsOfLink(deployment, link));
      const ports = open.get(link.to)!.filter((port) => !linked.has(port));
      return ports.map((port) => ({ from: link.from, to: link.to, port }));
    });
  const seen = new Set(traffic?.filter(({ protocol }) => protocol === 'tcp').map(keyOf));
  const isUsed = (gap: Target): boolean => seen.has(keyOf(gap));
  if (traffic !== undefined && !gaps.some(isUsed)) return [];
  // The unused ones get links too: a follower's port is dialled only once it leads.
  return gaps
    .filter((gap) => isUsed(gap) || isChosen(gap.port, gap.to, open))
    .map(({ port }) => port);
}

type Target = Link & { readonly port: number };

const keyOf = ({ from, to, port }: Target): string => `${from} ${to} ${port}`;

/**
 * Whether a port was probably chosen on purpose. Linux assigns random ports from 32768 on, but the
 * conventional ports of gRPC are in that range too, and some clusters count 60061, 60062, 60063.
 */
export const isChosen = (port: number, node: NodeId, open: OpenPorts): boolean =>
  port < 32_768 ||
  (port >= 50_051 && port <= 50_059) ||
  [...open].some(
    ([other, ports]) => other !== node && ports.some((each) => Math.abs(each - port) <= 1),
  );
