/**
 * Finds connections between nodes that bypass their links, the proxies that inject network faults.
 *
 * A server that advertises its address instead of its name is reached there without any proxy. Link
 * faults do not affect such a connection, so a partition would appear active but change nothing.
 */
import type { NodeId } from '../core/model/ids.ts';

/** A node as its peers could reach it without a link. */
export interface HostedNode {
  readonly host: string;
  /** The hosts that it has connections to. */
  connectedHosts(): Promise<readonly string[]>;
}

/** Each pair of directly connected nodes, once, ordered by name. */
export async function directlyConnected(
  nodes: ReadonlyMap<NodeId, HostedNode>,
): Promise<readonly (readonly [NodeId, NodeId])[]> {
  const hosts = new Map(
    await Promise.all(
      [...nodes].map(async ([node, each]) => [node, new Set(await each.connectedHosts())] as const),
    ),
  );
  const ids = [...nodes.keys()].toSorted();
  const reaches = (from: NodeId, to: NodeId) => hosts.get(from)!.has(nodes.get(to)!.host);
  return ids.flatMap((one, i) =>
    ids
      .slice(i + 1)
      .filter((other) => reaches(one, other) || reaches(other, one))
      .map((other) => [one, other] as const),
  );
}
