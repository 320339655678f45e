/** The names of a cluster's nodes, for hosts files and DNS. */
import type { NodeId } from '../../core/model/ids.ts';
import { type Deployment, hostNamesOf } from '../../core/model/roles.ts';

export interface HostEntry {
  readonly host: string;
  readonly ipAddress: string;
}

/** Returns an entry for each host name of each node. A node without an address has none. */
export const hostEntries = (
  deployment: Deployment,
  nodes: readonly NodeId[],
  ipAddressOf: (node: NodeId) => string | undefined,
): readonly HostEntry[] =>
  nodes.flatMap((node) => {
    const ipAddress = ipAddressOf(node);
    return ipAddress ? hostNamesOf(deployment, node).map((host) => ({ host, ipAddress })) : [];
  });
