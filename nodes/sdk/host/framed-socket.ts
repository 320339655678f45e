/** TCP connections that carry frames: between nodes, and from the controller to nodes. */
import { connect, type Socket } from 'node:net';
import type { Address } from '../../../src/core/seams/system.ts';
import { encodeFrame, FrameReader } from '../frames.ts';
import type { Connection, ConnectionEvents, DialEvents } from '../network.ts';

/**
 * While more than this is waiting to be sent, `send` refuses frames: the other end is not reading.
 */
const sendBufferBytesMax = 16 * 2 ** 20;

/** Calls `send` soon, at a time when frames may be written to the socket. */
export type SendSoon = (send: () => void) => void;

/** Writes all frames of one turn of the event loop together at its end. */
export const sendAtEndOfTurn: SendSoon = (send) => setImmediate(send);

/** Connects to an address. No event, not even `opened`, is delivered before this returns. */
export function dialFramed(
  address: Address,
  events: DialEvents,
  sendSoon: SendSoon = sendAtEndOfTurn,
): Connection {
  const socket = connect({ host: address.host, port: address.port, noDelay: true });
  const connection = new FramedSocket(socket, sendSoon);
  socket.once('connect', () => {
    if (connection.isOpen) events.opened();
  });
  connection.deliverTo(events);
  return connection;
}

/** One end of a connection, at the dialling or the accepting side. */
export class FramedSocket implements Connection {
  readonly #socket: Socket;
  readonly #sendSoon: SendSoon;
  #unsent: Uint8Array[] = [];
  #unsentBytes = 0;
  #ended = false;

  constructor(socket: Socket, sendSoon: SendSoon) {
    this.#socket = socket;
    this.#sendSoon = sendSoon;
  }

  /** False once this end has closed the connection, or noticed that it is closed. */
  get isOpen(): boolean {
    return !this.#ended;
  }

  /** Delivers what is received. Must be called once, in the turn in which the socket was made. */
  deliverTo(events: ConnectionEvents): void {
    const reader = new FrameReader();
    let why = 'closed by the other end';
    this.#socket.on('error', (error) => {
      why = error.message;
    });
    this.#socket.on('close', () => {
      if (this.#ended) return;
      this.#ended = true;
      events.closed(why);
    });
    this.#socket.on('data', (bytes: Buffer) => {
      try {
        for (const frame of reader.push(bytes)) if (!this.#ended) events.frame(frame);
      } catch (error) {
        this.#socket.destroy(error as Error);
      }
    });
  }

  send(frame: Parameters<Connection['send']>[0]): boolean {
    if (this.#ended || this.#socket.connecting || this.#socket.destroyed) return false;
    if (this.#socket.writableLength + this.#unsentBytes > sendBufferBytesMax) return false;
    const bytes = encodeFrame(frame);
    this.#unsent.push(bytes);
    this.#unsentBytes += bytes.length;
    if (this.#unsent.length === 1) this.#sendSoon(() => this.#flush());
    return true;
  }

  close(): void {
    if (this.#ended) return;
    this.#flush();
    this.#ended = true;
    this.#socket.destroySoon();
  }

  #flush(): void {
    if (this.#unsent.length === 0) return;
    const bytes = this.#unsent.length === 1 ? this.#unsent[0]! : Buffer.concat(this.#unsent);
    this.#unsent = [];
    this.#unsentBytes = 0;
    if (!this.#socket.destroyed) this.#socket.write(bytes);
  }
}
