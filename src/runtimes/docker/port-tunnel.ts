/**
 * Forwards local loopback ports into a run's network, for a daemon that does not share this host's
 * loopback.
 *
 * Connections pass through the daemon's API. Publishing the ports on the daemon's host instead
 * would let its whole network use the nodes, and Toxiproxy's API, which has no authentication.
 */
import { once } from 'node:events';
import { type AddressInfo, createServer, type Server } from 'node:net';
import type { Address } from '../../core/seams/system.ts';
import { Tunnel, type TunnelMessage } from '../network/egress/tunnel.ts';
import type { RunningContainer } from './container.ts';
import { openChannel } from './exec.ts';

export type ToTunnel =
  | TunnelMessage
  | { readonly kind: 'open'; readonly id: number; readonly to: Address };

export interface PortTunnel extends Disposable {
  /** Returns a port of 127.0.0.1. `to` is called for each connection to it. */
  forward(to: () => Address): Promise<number>;
  readonly lost: AbortSignal;
}

/** Target addresses are resolved and dialled inside `container`. */
export async function openPortTunnel(container: RunningContainer): Promise<PortTunnel> {
  const tunnel = new Tunnel((message) => channel.send(message));
  const channel = await openChannel<ToTunnel>(
    container,
    { name: 'tunnel', what: "the tunnel into the run's network" },
    (message) => tunnel.receive(message as TunnelMessage),
  );
  const servers: Server[] = [];
  let lastConnectionId = 0;
  const close = (): void => {
    for (const server of servers.splice(0)) server.close();
    tunnel[Symbol.dispose]();
  };
  channel.lost.addEventListener('abort', close);
  return {
    async forward(to) {
      const server = createServer((socket) => {
        lastConnectionId += 1;
        channel.send({ kind: 'open', id: lastConnectionId, to: to() });
        tunnel.join(lastConnectionId, socket);
      });
      servers.push(server);
      const backlog = 4096;
      await once(server.listen(0, '127.0.0.1', backlog), 'listening');
      return (server.address() as AddressInfo).port;
    },
    lost: channel.lost,
    [Symbol.dispose]() {
      close();
      channel[Symbol.dispose]();
    },
  };
}
