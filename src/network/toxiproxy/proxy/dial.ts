/** Connects a waiting client to the upstream server. */
import { Socket, connect } from 'node:net';
import { parseHostPort } from '../go/address.ts';
import { withFastReads } from '../stream/fast-socket.ts';

/** A connection attempt to the upstream server, for which a client is waiting. */
export interface Dialling {
  /** Stops connecting, and closes both sockets. */
  destroy(): void;
}

export interface DialHandlers {
  /** Both sockets are open; the upstream's is paused. */
  onOpen(upstream: Socket): void;
  /** The attempt has failed, and the client has been closed. */
  onRefused(why: Error): void;
}

/** Connects to `address` (host:port, looked up now). Only the system's time limit applies. */
export function dialUpstream(address: string, client: Socket, handlers: DialHandlers): Dialling {
  const upstream = upstreamSocket(address);
  let why = new Error('the proxy was stopped');
  // Errors of a socket are handled at its close; without this listener an error would end the
  // process.
  client.on('error', () => {});
  upstream.on('error', (error) => (why = error));

  // If the upstream closes before it is handed over, the attempt has failed.
  const onClose = () => {
    client.destroy();
    handlers.onRefused(why);
  };
  upstream.once('close', onClose);
  upstream.once('connect', () => {
    if (client.destroyed) return void upstream.destroy();
    upstream.off('close', onClose);
    upstream.pause();
    handlers.onOpen(upstream);
  });
  return {
    destroy() {
      upstream.destroy();
      client.destroy();
    },
  };
}

/** An invalid address fails like one that refuses connections. */
function upstreamSocket(address: string): Socket {
  const options = { allowHalfOpen: true, noDelay: true };
  try {
    const { host = 'localhost', port } = parseHostPort(address);
    return withFastReads((onread) => connect({ ...options, host, port, onread }));
  } catch (error) {
    return new Socket(options).destroy(error as Error);
  }
}
