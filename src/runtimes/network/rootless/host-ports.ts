/**
 * Manages the listeners of the gateway, which relays connections from this host into a run's
 * network when dsp is not root. Each listener mirrors one address in that network.
 */
import { once } from 'node:events';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import type { Address } from '../../../core/seams/system.ts';

export class HostPorts implements Disposable {
  readonly #onConnection: (accepted: Socket, target: Address) => void;
  /** By host, then by the port inside the network. */
  readonly #listeners = new Map<string, Map<number, Server>>();
  /** The port that is used on this host, by the port inside the network. They are usually equal. */
  readonly #substitutes = new Map<number, number>();
  #isDisposed = false;

  constructor(onConnection: (accepted: Socket, target: Address) => void) {
    this.#onConnection = onConnection;
  }

  /**
   * Chooses a substitute port if this one cannot be bound on this host: it is privileged, or a
   * server listens on it at every address, such as the developer's own copy of the service.
   */
  async reserve({ host, port }: Address): Promise<void> {
    if (this.#substitutes.has(port)) return;
    const testListener = (await listen({ host, port })) ?? (await listen({ host, port: 0 }));
    if (testListener === undefined) return;
    this.#substitutes.set(port, (testListener.address() as AddressInfo).port);
    testListener.close();
  }

  /** Where this host reaches the address. */
  addressOf({ host, port }: Address): Address {
    return { host, port: this.#substitutes.get(port) ?? port };
  }

  /**
   * Opens exactly these ports of the host; connections to others are refused, and established ones
   * stay. Returns whether all could be bound. Calls for one host must not overlap.
   */
  async set(host: string, ports: ReadonlySet<number>): Promise<boolean> {
    const servers = this.#listeners.get(host) ?? new Map<number, Server>();
    this.#listeners.set(host, servers);
    for (const port of new Set(servers.keys()).difference(ports)) {
      servers.get(port)!.close();
      servers.delete(port);
    }
    for (const port of ports.difference(servers)) {
      const server = await listen(this.addressOf({ host, port }));
      server?.on('connection', (accepted) => this.#onConnection(accepted, { host, port }));
      if (this.#isDisposed) server?.close();
      else if (server !== undefined) servers.set(port, server);
    }
    return servers.size === ports.size;
  }

  [Symbol.dispose](): void {
    this.#isDisposed = true;
    for (const open of this.#listeners.values()) for (const server of open.values()) server.close();
    this.#listeners.clear();
  }
}

/** Undefined if the address cannot be bound. */
async function listen(address: Address): Promise<Server | undefined> {
  // Errors are ignored: a failed accept affects only one connection, whose client notices it.
  const server = createServer({ pauseOnConnect: true }).on('error', () => {});
  server.listen({ ...address, exclusive: true, backlog: 4096 });
  return once(server, 'listening').then(
    () => server,
    () => undefined,
  );
}
