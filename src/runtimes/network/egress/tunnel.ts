/**
 * One end of a tunnel that multiplexes TCP connections over a message channel. It carries data,
 * half-closes and resets. Each chunk is acknowledged before the next is read, so a slow reader
 * neither fills memory nor holds up other connections.
 */
import type { Socket } from 'node:net';
import { resetSocket } from '../../../network/links/reset-socket.ts';

export type TunnelMessage =
  | { readonly kind: 'data'; readonly id: number; readonly base64: string }
  | { readonly kind: 'ack' | 'end' | 'reset'; readonly id: number };

export class Tunnel implements Disposable {
  readonly #sockets = new Map<number, Socket>();
  readonly #send: (message: TunnelMessage) => void;

  constructor(send: (message: TunnelMessage) => void) {
    this.#send = send;
  }

  /** Joins the socket with the one that has the same id at the other end. */
  join(id: number, socket: Socket): void {
    this.#sockets.set(id, socket);
    socket.allowHalfOpen = true;
    socket.setNoDelay(true);
    socket.on('data', (chunk: Buffer) => {
      socket.pause();
      this.#send({ kind: 'data', id, base64: chunk.toString('base64') });
    });
    socket.on('end', () => this.#send({ kind: 'end', id }));
    socket.on('error', () => this.#send({ kind: 'reset', id }));
    socket.on('close', () => this.#sockets.delete(id));
  }

  receive(message: TunnelMessage): void {
    const { kind, id } = message;
    const socket = this.#sockets.get(id);
    if (socket === undefined) return;
    if (kind === 'data')
      socket.write(message.base64, 'base64', () => this.#send({ kind: 'ack', id }));
    else if (kind === 'ack') socket.resume();
    else if (kind === 'end') socket.end();
    else resetSocket(socket);
  }

  [Symbol.dispose](): void {
    for (const socket of this.#sockets.values()) socket.destroy();
  }
}
