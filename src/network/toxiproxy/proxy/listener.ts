/**
 * The listening socket of a proxy of the embedded Toxiproxy. Accepted clients are passed on with
 * reading paused, after `adopt` has switched them to faster reads.
 */
import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { networkError } from '../errors.ts';
import {
  AddressError,
  formatTcpAddress,
  isWildcard,
  listenErrorText,
  resolveTcpAddress,
  type TcpAddress,
} from '../go/address.ts';
import { adopt } from '../stream/fast-socket.ts';

export interface Listener {
  /** The actual address, with the port that the system chose for 0. */
  readonly address: string;
  /** Stops accepting clients; resolves when every accepted one is closed. */
  close(): Promise<void>;
}

/** How many clients may wait to be accepted; the kernel may allow fewer. */
const backlog = 4096;

export interface ListenerEvents {
  readonly onClient: (client: Socket) => void;
  /**
   * A client could not be accepted, for example because too many files are open. Later ones may be.
   */
  readonly onError: (error: Error) => void;
}

/** Listens; throws an ApiError with the real server's message if that fails. */
export async function listenForClients(text: string, events: ListenerEvents): Promise<Listener> {
  const address = await resolveListenAddress(text);
  const server = createServer(
    { allowHalfOpen: true, pauseOnConnect: true, noDelay: true },
    (accepted) => events.onClient(adopt(accepted)),
  );
  try {
    const host = isWildcard(address) ? {} : { host: address.host };
    server.listen({ ...host, port: address.port, backlog, exclusive: true });
    await once(server, 'listening');
  } catch (error) {
    throw networkError(listenErrorText(address, error));
  }
  server.on('error', events.onError);
  const bound = server.address() as AddressInfo;
  return {
    address: formatTcpAddress({ host: bound.address, port: bound.port }),
    async close() {
      const closed = once(server, 'close');
      server.close();
      await closed;
    },
  };
}

async function resolveListenAddress(text: string): Promise<TcpAddress> {
  try {
    return await resolveTcpAddress(text);
  } catch (error) {
    if (error instanceof AddressError) throw networkError(`listen tcp: ${error.message}`);
    throw error;
  }
}
