/** Closes a TCP connection with a reset, in whatever state its socket is. */
import type { Socket } from 'node:net';

export function resetSocket(socket: Socket): void {
  // libuv refuses to reset a socket whose shutdown is pending, and Node.js then leaks it.
  const isShuttingDown = socket.writableEnded && !socket.writableFinished;
  if (socket.destroyed || socket.connecting || isShuttingDown) socket.destroy();
  else socket.resetAndDestroy();
}
