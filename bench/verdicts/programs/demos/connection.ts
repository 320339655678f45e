/** A connection to a demo node. Each frame is four bytes of length, followed by that much JSON. */
import { connect, type Socket } from 'node:net';
import { type Address, SessionError } from 'dsp-harness';

export interface Frame {
  readonly kind: string;
  readonly [field: string]: unknown;
}

const lengthBytes = 4;
const welcomeMsMax = 2000;

export class Connection {
  readonly #socket: Socket;
  readonly #frames: Frame[] = [];
  #bytes = Buffer.alloc(0);
  #wake = (): void => {};

  private constructor({ host, port }: Address) {
    this.#socket = connect({ host, port, noDelay: true })
      .on('data', (chunk: Buffer) => this.#receive(chunk))
      .on('error', () => this.close())
      .on('close', () => this.#wake());
  }

  /** Resolves once the node has sent its welcome. */
  static async open(address: Address): Promise<Connection> {
    const connection = new Connection(address);
    try {
      await connection.next(AbortSignal.timeout(welcomeMsMax));
      return connection;
    } catch {
      connection.close();
      throw new SessionError('not-connected');
    }
  }

  get isOpen(): boolean {
    return !this.#socket.destroyed;
  }

  send(frame: Frame): void {
    if (!this.isOpen) throw new SessionError('not-sent');
    const json = Buffer.from(JSON.stringify(frame));
    const length = Buffer.alloc(lengthBytes);
    length.writeUInt32BE(json.length);
    this.#socket.write(Buffer.concat([length, json]));
  }

  /** The oldest unread frame. Only one caller may wait at a time. */
  async next(signal: AbortSignal): Promise<Frame> {
    while (this.#frames.length === 0) {
      if (!this.isOpen) throw new SessionError('connection-lost');
      if (signal.aborted) throw new SessionError('aborted');
      const { promise, resolve } = Promise.withResolvers<void>();
      const wake = (): void => resolve();
      this.#wake = wake;
      signal.addEventListener('abort', wake);
      await promise;
      signal.removeEventListener('abort', wake);
    }
    return this.#frames.shift()!;
  }

  /** Takes all frames that have arrived. */
  drain(): Frame[] {
    return this.#frames.splice(0);
  }

  close(): void {
    this.#socket.destroy();
  }

  #receive(chunk: Buffer): void {
    this.#bytes = Buffer.concat([this.#bytes, chunk]);
    while (this.#bytes.length >= lengthBytes) {
      const end = lengthBytes + this.#bytes.readUInt32BE();
      if (this.#bytes.length < end) break;
      this.#frames.push(JSON.parse(this.#bytes.toString('utf8', lengthBytes, end)) as Frame);
      this.#bytes = this.#bytes.subarray(end);
    }
    this.#wake();
  }
}
