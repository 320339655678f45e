/** Joins two TCP connections, so that each peer sees the other's data, half-close and reset. */
import type { Socket } from 'node:net';

export function splice(one: Socket, other: Socket): void {
  forward(one, other);
  forward(other, one);
}

function forward(from: Socket, to: Socket): void {
  from.allowHalfOpen = true;
  from.setNoDelay(true);
  from.on('error', () => reset(to));
  from.pipe(to);
}

function reset(socket: Socket): void {
  // libuv refuses to reset a socket whose shutdown is pending, and Node.js then leaks it.
  const isShuttingDown = socket.writableEnded && !socket.writableFinished;
  if (socket.destroyed || socket.connecting || isShuttingDown) socket.destroy();
  else socket.resetAndDestroy();
}
