/** Lets simulated clients reach what a node advertises: a name, an address or a localhost port. */
import type { SimulatedHostId } from '../network/link.ts';
import { nodeAtLocalhost } from './address-book.ts';
import { describeOutsideConnection } from './host.ts';
import { isLocalName, type SimulatedClusterContext } from './simulated-host.ts';

/** Stands for the nodes that share localhost, until the port is known. */
const sharedHost = 'localhost' as SimulatedHostId;

export function advertisedHost(
  cluster: SimulatedClusterContext | undefined,
  name: string,
): SimulatedHostId | undefined {
  if (cluster?.addressBook === undefined) return undefined;
  const { ipAddresses, onOneHost } = cluster.addressBook;
  if (isLocalName(name)) return onOneHost.length > 0 ? sharedHost : undefined;
  return (
    cluster.members.find((node) => ipAddresses.get(node) === name) ?? cluster.nodeNamed?.(name)
  );
}

/** Ends the run if no node has that port of localhost. */
export function receiverOf(
  { addressBook, refuse }: SimulatedClusterContext,
  host: SimulatedHostId,
  port: number,
): SimulatedHostId {
  if (host !== sharedHost) return host;
  const node = nodeAtLocalhost(addressBook!, 'tcp', port);
  if (node === undefined) throw refuse(describeOutsideConnection(`localhost:${port}`));
  return node;
}
