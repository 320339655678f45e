/** The names of a cluster's nodes, for hosts files and DNS. */
import type { NodeId } from '../../core/model/ids.ts';
import { type Deployment, hostNamesOf } from '../../core/model/roles.ts';
import { hostnameOf } from '../../core/model/node-addresses.ts';

export interface HostEntry {
  readonly host: string;
  readonly ipAddress: string;
}

/** The node's own host name is first, which makes it the result of a reverse look-up. */
export const orderedNamesOf = (deployment: Deployment, node: NodeId): readonly string[] =>
  [...new Set([hostnameOf(deployment, node), ...hostNamesOf(deployment, node)])].filter(
    (name) => name !== 'localhost',
  );

/**
 * A shell command for the hosts file of a container that shares `localhost`. Node.js and others
 * would listen on `::1` for that name, where no link leads. The file is mounted, so it is
 * overwritten and not replaced.
 */
export const onlyIpv4Localhost = (file: string): string =>
  `lines=$(grep -v '^::1' ${file}) && printf '%s\\n' "$lines" >${file}`;

/** Returns an entry for each host name of each node. A node without an address has none. */
export const hostEntries = (
  deployment: Deployment,
  nodes: readonly NodeId[],
  ipAddressOf: (node: NodeId) => string | undefined,
): readonly HostEntry[] =>
  nodes.flatMap((node) => {
    const ipAddress = ipAddressOf(node);
    return ipAddress ? orderedNamesOf(deployment, node).map((host) => ({ host, ipAddress })) : [];
  });
