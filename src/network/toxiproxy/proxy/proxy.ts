/**
 * A proxy: connects clients of `listen` to `upstream`, through the proxy's toxics.
 *
 * It accepts first and dials later, as Toxiproxy does: if the upstream refuses, the client sees a
 * connection that closes. A disabled proxy does not listen, and its connections are closed. Changes
 * of a proxy must not overlap: see `mutex.ts`.
 */
import type { Socket } from 'node:net';
import type { Random } from '../../../core/random.ts';
import { networkError } from '../errors.ts';
import { AddressError, formatTcpAddress, resolveTcpAddress } from '../go/address.ts';
import type { Log } from '../log.ts';
import { joinSockets } from '../stream/connection.ts';
import { createToxicChain, type ToxicChain } from './chain.ts';
import { dialUpstream, type Dialling } from './dial.ts';
import { listenForClients, type Listener } from './listener.ts';

export interface EmbeddedProxySpec {
  readonly name: string;
  /** As requested; with the actual port after the start. */
  readonly listen: string;
  readonly upstream: string;
}

export interface Proxy {
  readonly spec: EmbeddedProxySpec;
  readonly enabled: boolean;
  readonly chain: ToxicChain;
  /** Does nothing if it is already enabled. */
  start(): Promise<void>;
  stop(): Promise<void>;
  /** Whether the addresses differ; throws for an invalid listening address. */
  differs(spec: Pick<EmbeddedProxySpec, 'listen' | 'upstream'>): Promise<boolean>;
  /**
   * Changes the addresses if they differ, which closes all connections, and then enables or
   * disables the proxy.
   */
  update(change: Omit<EmbeddedProxySpec, 'name'> & { readonly enabled: boolean }): Promise<void>;
}

/** Creates a disabled proxy. */
export function createProxy(initial: EmbeddedProxySpec, random: Random, log: Log): Proxy {
  const chain = createToxicChain();
  const dialling = new Set<Dialling>();
  let spec = initial;
  let listener: Listener | undefined;
  let connections = 0;
  const logFields = () => ({ name: spec.name, listen: spec.listen, upstream: spec.upstream });

  function onClient(client: Socket): void {
    const clientAddress = `${client.remoteAddress}:${client.remotePort}`;
    log('info', 'Accepted client', { ...logFields(), client: clientAddress });
    const forConnection = random.fork(`connection ${++connections}`);
    const dialled = dialUpstream(spec.upstream, client, {
      onOpen(upstream) {
        dialling.delete(dialled);
        const { toxics } = chain;
        const onClosed = () => chain.connections.delete(connection);
        const connection = joinSockets({
          client,
          upstream,
          toxics,
          random: forConnection,
          onClosed,
        });
        chain.connections.add(connection);
      },
      onRefused(why) {
        dialling.delete(dialled);
        const error = why.message;
        const message = 'Unable to open connection to upstream';
        log('error', message, { ...logFields(), client: clientAddress, error });
      },
    });
    dialling.add(dialled);
  }

  async function start(): Promise<void> {
    if (listener !== undefined) return;
    const onError = ({ message: error }: Error) =>
      log('warn', 'Error while accepting client', { ...logFields(), error });
    listener = await listenForClients(spec.listen, { onClient, onError });
    spec = { ...spec, listen: listener.address };
    log('info', 'Started proxy', logFields());
  }

  async function stop(): Promise<void> {
    if (listener === undefined) return;
    const closed = listener.close();
    listener = undefined;
    for (const each of dialling) each.destroy();
    for (const connection of chain.connections) connection.destroy();
    await closed;
    log('info', 'Terminated proxy', logFields());
  }

  async function differs(other: Pick<EmbeddedProxySpec, 'listen' | 'upstream'>): Promise<boolean> {
    const address = await canonical(other.listen);
    return spec.listen !== address || spec.upstream !== other.upstream;
  }

  return {
    get spec() {
      return spec;
    },
    get enabled() {
      return listener !== undefined;
    },
    chain,
    start,
    stop,
    differs,
    async update(change) {
      if (await differs(change)) {
        await stop();
        spec = { ...spec, listen: change.listen, upstream: change.upstream };
      }
      await (change.enabled ? start() : stop());
    },
  };
}

/** The address in the format that the system reports. */
async function canonical(listen: string): Promise<string> {
  try {
    return formatTcpAddress(await resolveTcpAddress(listen));
  } catch (error) {
    if (error instanceof AddressError) throw networkError(error.message);
    throw error;
  }
}
