/** Builds the map of node addresses that is passed to the functions in the user's configuration. */
import type { NodeId } from '../core/model/ids.ts';
import type { Deployment } from '../core/model/roles.ts';
import type { AddressedCluster, ClusterSpec } from '../core/seams/runtime.ts';
import type { NodeAddress, NodeAddresses } from '../core/seams/system.ts';

/**
 * Returns the address of every node that listens. A role with several nodes also has an entry,
 * which is what `addressOf` returns for its first node and the role's name. That entry is not
 * enumerable, so a loop over the addresses visits each node once.
 */
export function addressesByName(
  { system, topology }: Deployment,
  addressOf: (node: NodeId, name: string) => NodeAddress,
): NodeAddresses {
  const addresses: Record<string, NodeAddress> = {};
  for (const { name, nodes } of topology.roles.filter(({ listens }) => listens)) {
    const withUrl = (address: NodeAddress): NodeAddress => {
      const url = system.roles[name]!.url?.(address);
      return url === undefined ? address : { ...address, url };
    };
    for (const node of nodes) addresses[node] = withUrl(addressOf(node, node));
    // Only a system that declares roles has `plannedRoles`, and gets entries by role name.
    if (system.plannedRoles !== undefined && !Object.hasOwn(addresses, name))
      Object.defineProperty(addresses, name, { value: withUrl(addressOf(nodes[0]!, name)) });
  }
  return addresses;
}

/** Builds the members of a cluster through which clients connect, using the system's `connect`. */
export function clientMembers(
  spec: Pick<ClusterSpec, 'system' | 'topology'>,
  clientAddress: (node: NodeId) => NodeAddress,
): Pick<AddressedCluster, 'clientAddress' | 'clientAddresses' | 'connect'> {
  const nodes = addressesByName(spec, (node) => clientAddress(node));
  return {
    clientAddress,
    clientAddresses: nodes,
    connect: (identity) => spec.system.connect(nodes[identity.node]!, { ...identity, nodes }),
  };
}
