/**
 * Ids of nodes, hosts and links. Branded, so that a node's id cannot be confused with any other
 * string.
 */

/** A node: `n1`, `n2`, …, or one named after its role: `db`, `api-2`. */
export type NodeId = string & { readonly __brand: 'node-id' };

/** One end of a link: a node, or `clients`, which stands for all clients of a run together. */
export type HostId = NodeId | typeof clientsHost;

export const clientsHost = 'clients' as const;

/** The traffic from one host to another, over connections that either of them opened. */
export interface HostPair {
  readonly from: HostId;
  readonly to: HostId;
}

/** A directed link: the network path from one host to a node. */
export interface Link extends HostPair {
  readonly to: NodeId;
}

export const nodeId = (ordinal: number): NodeId => `n${ordinal}` as NodeId;

/** n1 … nN. */
export const nodeIds = (count: number, first = 1): NodeId[] =>
  Array.from({ length: count }, (_, i) => nodeId(first + i));

const linkArrow = '→';

/** `n1→n2`, the link's name in histories, in reports and in Toxiproxy. */
export const linkName = (link: HostPair): string => linkBetween(link.from, link.to);

/** For hosts that were read from a history, and so have no brand. */
export const linkBetween = (from: string, to: string): string => from + linkArrow + to;

export const isLinkName = (name: string): boolean => name.includes(linkArrow);

/** The two ends of a link. A node's name gives only that node. */
export const hostsInName = (name: string): string[] => name.split(linkArrow);

/** The size of a majority quorum: more than half, for even counts too. */
export const majorityOf = (count: number): number => Math.floor(count / 2) + 1;
