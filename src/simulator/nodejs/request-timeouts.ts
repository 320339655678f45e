/**
 * `requestTimeout` and `headersTimeout` in virtual time. Node.js measures them by the real clock.
 */
import type http from 'node:http';
import type { NodeJsHost } from './host.ts';
import type { SimulatedSocket } from './socket.ts';
import { codedError } from './system-error.ts';

/** The message that a connection is receiving, or has received last. */
interface Receiving {
  beganMs: number;
  /** Undefined until its headers are complete. */
  request: http.IncomingMessage | undefined;
}

type CheckedServer = http.Server & { readonly connectionsCheckingInterval: number };

/** Returns a function that notes a request whose headers have arrived. */
export function watchRequestTimes(
  host: NodeJsHost,
  server: CheckedServer,
): (request: http.IncomingMessage) => void {
  const open = new Map<object, Receiving>();
  const timer = {};
  const check = (): void => {
    for (const [socket, receiving] of open)
      if (isLate(receiving)) expire(socket as SimulatedSocket);
    if (server.listening) host.after(server.connectionsCheckingInterval, check, timer);
  };
  const isLate = ({ beganMs, request }: Receiving): boolean => {
    const limits = [server.requestTimeout, request === undefined ? server.headersTimeout : 0];
    const passedMs = host.monotonicNow() - beganMs;
    return request?.complete !== true && limits.some((ms) => ms > 0 && passedMs > ms);
  };
  const expire = (socket: SimulatedSocket & { readonly parser?: object | null }): void => {
    open.delete(socket);
    // After an upgrade it has no parser. The server's own listener answers 408.
    if (socket.parser)
      socket.emit('error', codedError(Error, 'ERR_HTTP_REQUEST_TIMEOUT', 'Request timeout'));
  };
  server.on('listening', () => {
    host.handles?.unref(timer);
    host.after(server.connectionsCheckingInterval, check, timer);
  });
  server.on('connection', (accepted) => {
    const socket = accepted as unknown as SimulatedSocket;
    const receiving: Receiving = { beganMs: host.monotonicNow(), request: undefined };
    open.set(socket, receiving);
    socket.once('close', () => open.delete(socket));
    socket._beforeData = () => {
      if (receiving.request?.complete !== true) return;
      receiving.beganMs = host.monotonicNow();
      receiving.request = undefined;
    };
  });
  return (request) => {
    const receiving = open.get(request.socket);
    if (receiving !== undefined) receiving.request = request;
  };
}
