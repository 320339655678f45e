/** Joins two TCP connections, so that each peer sees the other's data, half-close and reset. */
import type { Socket } from 'node:net';
import { resetSocket } from '../../../network/links/reset-socket.ts';

export function splice(one: Socket, other: Socket): void {
  forward(one, other);
  forward(other, one);
}

function forward(from: Socket, to: Socket): void {
  from.allowHalfOpen = true;
  from.setNoDelay(true);
  from.on('error', () => resetSocket(to));
  from.pipe(to);
}
