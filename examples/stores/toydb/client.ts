/** The part of toydb's protocol that the test needs. Messages are Bincode, without a frame. */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';

const requests = { execute: 0, status: 3 };
const results = { createTable: 4, select: 9 };
const errors = ['abort', 'invalid data', 'invalid input', 'I/O', 'read-only', 'serialization'];
const errorsWithText = new Set(['invalid data', 'invalid input', 'I/O']);
/** A number below this is one byte. This byte and the next two announce 2, 4 and 8 bytes. */
const wideNumber = 251;

export class ToydbClient {
  readonly socket: Socket;
  readonly #chunks: AsyncIterator<Buffer>;
  #unread = Buffer.alloc(0);

  static async open(host: string, port: number, signal?: AbortSignal): Promise<ToydbClient> {
    const socket = connect({ host, port, signal, noDelay: true });
    socket.on('error', () => {}); // The next read reports it.
    await once(socket, 'connect');
    return new ToydbClient(socket);
  }

  constructor(socket: Socket) {
    this.socket = socket;
    this.#chunks = socket[Symbol.asyncIterator]();
  }

  /** Runs a CREATE TABLE, an INSERT, or a SELECT of one column of integers that are not negative. */
  async execute(statement: string): Promise<number[]> {
    const text = Buffer.from(statement);
    const header = Buffer.of(requests.execute, wideNumber, 0, 0);
    header.writeUInt16LE(text.length, 2);
    await this.#send(Buffer.concat([header, text]));
    const result = await this.#number();
    if (result === results.select) return this.#column();
    await (result === results.createTable ? this.#text() : this.#number());
    return [];
  }

  /** Leaves the rest of the reply unread, so the connection cannot be used again. */
  async leader(): Promise<number> {
    await this.#send(Buffer.of(requests.status));
    await this.#number(); // The node that was asked.
    return this.#number();
  }

  [Symbol.dispose](): void {
    this.socket.destroy();
  }

  async #send(request: Buffer): Promise<void> {
    this.socket.write(request);
    const isError = (await this.#number()) === 1;
    const variant = await this.#number();
    if (!isError) return;
    const kind = errors[variant]!;
    throw new Error(errorsWithText.has(kind) ? `${kind}: ${await this.#text()}` : kind);
  }

  async #column(): Promise<number[]> {
    await this.#number(); // The number of columns.
    for (let nameParts = await this.#number(); nameParts > 0; nameParts--) await this.#text();
    const values: number[] = [];
    for (let rows = await this.#number(); rows > 0; rows--) {
      await this.#bytes(2); // The row's length, and the value's type.
      values.push((await this.#number()) / 2); // The lowest bit is the sign.
    }
    return values;
  }

  async #text(): Promise<string> {
    return (await this.#bytes(await this.#number())).toString();
  }

  async #number(): Promise<number> {
    const first = (await this.#bytes(1)).readUInt8();
    if (first < wideNumber) return first;
    const bytes = await this.#bytes(2 << (first - wideNumber));
    return bytes.reduceRight((value, byte) => value * 256 + byte, 0);
  }

  async #bytes(count: number): Promise<Buffer> {
    while (this.#unread.length < count) {
      const { done, value } = await this.#chunks.next();
      if (done) throw new Error('toydb closed the connection');
      this.#unread = Buffer.concat([this.#unread, value]);
    }
    const bytes = this.#unread.subarray(0, count);
    this.#unread = this.#unread.subarray(count);
    return bytes;
  }
}
