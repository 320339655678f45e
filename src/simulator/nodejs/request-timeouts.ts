/**
 * `requestTimeout` and `headersTimeout` in virtual time. Node.js measures them by the real clock.
 */
import type http from 'node:http';
import type { NodeJsHost } from './host.ts';
import type { SimulatedSocket } from './socket.ts';
import { codedError } from './system-error.ts';

/** The message that a connection is receiving, or has received last. */
interface Receiving {
  startMs: number;
  /** Undefined until its headers are complete. */
  request: http.IncomingMessage | undefined;
}

type CheckedServer = http.Server & { readonly connectionsCheckingInterval: number };

/**
 * Enforces the timeouts on a server. Returns a function to call when a request's headers arrive.
 */
export function watchRequestTimes(
  host: NodeJsHost,
  server: CheckedServer,
): (request: http.IncomingMessage) => void {
  const receivingBySocket = new Map<object, Receiving>();
  // The owner of the periodic check. It is unref'ed, so the check does not keep the program alive.
  const timerOwner = {};
  const check = (): void => {
    for (const [socket, receiving] of receivingBySocket)
      if (isLate(receiving)) expire(socket as SimulatedSocket);
    if (server.listening) host.after(server.connectionsCheckingInterval, check, timerOwner);
  };
  const isLate = ({ startMs, request }: Receiving): boolean => {
    // `headersTimeout` applies only until the headers are complete. A limit of 0 is off.
    const limits = [server.requestTimeout, request === undefined ? server.headersTimeout : 0];
    const elapsedMs = host.monotonicNow() - startMs;
    return request?.complete !== true && limits.some((ms) => ms > 0 && elapsedMs > ms);
  };
  const expire = (socket: SimulatedSocket & { readonly parser?: object | null }): void => {
    receivingBySocket.delete(socket);
    // An upgraded socket has no parser. The server's own error listener responds with 408.
    if (socket.parser)
      socket.emit('error', codedError(Error, 'ERR_HTTP_REQUEST_TIMEOUT', 'Request timeout'));
  };
  server.on('listening', () => {
    host.handles?.unref(timerOwner);
    host.after(server.connectionsCheckingInterval, check, timerOwner);
  });
  server.on('connection', (accepted) => {
    const socket = accepted as unknown as SimulatedSocket;
    const receiving: Receiving = { startMs: host.monotonicNow(), request: undefined };
    receivingBySocket.set(socket, receiving);
    socket.once('close', () => receivingBySocket.delete(socket));
    // Data that follows a complete request begins the next one, and restarts the clock.
    socket._beforeData = () => {
      if (receiving.request?.complete !== true) return;
      receiving.startMs = host.monotonicNow();
      receiving.request = undefined;
    };
  });
  return (request) => {
    const receiving = receivingBySocket.get(request.socket);
    if (receiving !== undefined) receiving.request = request;
  };
}
