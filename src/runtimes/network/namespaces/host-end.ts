/**
 * Connects the hub, the router namespace of a run's network, with this host. Root uses a veth pair.
 * Other users cannot, and use a gateway that relays TCP connections (`../rootless/gateway.ts`).
 */
import type { NodeId } from '../../../core/model/ids.ts';
import { type Gateway, openGateway } from '../rootless/gateway.ts';
import { addressesOf, type NetworkAddresses, networksMax, prefixOf } from './addresses.ts';
import { configureHost } from './host-routes.ts';
import { connectClients, connectHost, disconnectHost, interfaceOf } from './namespaces.ts';
import { isRootless } from './privileges.ts';

export interface HostEnd extends AsyncDisposable {
  /** Reserved for this run until disposal. */
  readonly addresses: NetworkAddresses;
  readonly gateway?: Gateway;
}

/** `hub` is a process in the hub's namespace, which gets an interface named `host`. */
export async function openHostEnd(
  hub: number,
  nodes: readonly NodeId[],
  onSpawn: (pid: number, what: string) => void,
): Promise<HostEnd> {
  await using starting = new AsyncDisposableStack();
  // Builds the result, which takes over the clean-up from `starting`.
  const opened = (end: Pick<HostEnd, 'addresses' | 'gateway'>): HostEnd => {
    const started = starting.move();
    return { ...end, [Symbol.asyncDispose]: () => started.disposeAsync() };
  };
  if (isRootless) {
    const gateway = starting.use(await openGateway(hub, (pid) => onSpawn(pid, 'relay')));
    const addresses = addressesOf(gateway.prefix, nodes);
    await connectClients(hub, gateway.pid, addresses);
    return opened({ addresses, gateway });
  }
  const network = await connectHost(hub, process.pid % networksMax);
  starting.defer(() => disconnectHost(network));
  const addresses = addressesOf(prefixOf(network), nodes);
  await configureHost(interfaceOf(network), addresses);
  return opened({ addresses });
}
