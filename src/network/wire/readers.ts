/** The reader of a connection: detects its protocol, and stops at bytes that it cannot read. */
import type { Protocol } from '../../core/wire/exchange.ts';
import { HttpReader } from '../../core/protocols/http/reader.ts';
import { MysqlReader } from '../../core/protocols/mysql/reader.ts';
import { PostgresReader } from '../../core/protocols/postgres/reader.ts';
import { type Listener, type ProtocolReader, type Reader, Unreadable } from '../../core/protocols/common/reader.ts';
import { RedisReader } from '../../core/protocols/redis/reader.ts';

const readers = {
  postgresql: PostgresReader,
  mysql: MysqlReader,
  redis: RedisReader,
  http: HttpReader,
} satisfies Record<Protocol, new (listener: Listener) => ProtocolReader>;

export const readerFor = (listener: Listener, protocol?: Protocol): Reader =>
  new ConnectionReader(listener, protocol);

/** The shortest first message, `PING\r\n`, has this many. */
const openingBytes = 6;

class ConnectionReader implements Reader {
  protocol: Protocol | undefined;
  readonly #listener: Listener;
  #reader: ProtocolReader | undefined;
  #opening = Buffer.alloc(0);
  #hasStopped = false;

  constructor(listener: Listener, protocol: Protocol | undefined) {
    this.#listener = listener;
    this.protocol = protocol;
  }

  fromClient(bytes: Uint8Array): void {
    this.#read(bytes, true);
  }

  fromServer(bytes: Uint8Array): void {
    this.#read(bytes, false);
  }

  holdFrom(isClient: boolean): number | undefined {
    return this.#reader?.holdFrom(isClient);
  }

  closed(): void {
    this.#reader?.closed?.();
    this.#stop();
  }

  #read(chunk: Uint8Array, isClient: boolean): void {
    if (this.#hasStopped) return;
    let bytes = Buffer.isBuffer(chunk) ? chunk : Buffer.from(chunk);
    try {
      if (this.#reader === undefined) {
        bytes = Buffer.concat([this.#opening, bytes]);
        this.#opening = Buffer.from(bytes.subarray(0, openingBytes));
        if (bytes.length < openingBytes) return;
        if (isClient && bytes[0] === 0x16 && bytes[1] === 3) throw new Unreadable('TLS');
        this.protocol ??= protocolOf(this.#opening, isClient);
        this.#reader = new readers[this.protocol](this.#listener);
      }
      if (isClient) this.#reader.fromClient(bytes);
      else this.#reader.fromServer(bytes);
    } catch (error) {
      // The traffic is not ours to reject, so any error only ends the reading.
      this.#stop();
      this.#listener.unreadable?.((error instanceof Unreadable ? error : new Unreadable()).reason);
    }
  }

  #stop(): void {
    this.#hasStopped = true;
    this.#reader = undefined;
  }
}

function protocolOf(opening: Buffer, isClient: boolean): Protocol {
  const text = opening.toString('latin1');
  if (isClient) {
    // A length, and the major version or the code of a request for encryption or cancellation.
    if (text.startsWith('\0\0') && [3, 1234].includes(opening.readUInt16BE(4))) return 'postgresql';
    if (/^(?:\*\d+\r|PING\r\n)/i.test(text)) return 'redis';
    if (text === 'PRI * ') throw new Unreadable('HTTP/2');
    if (HttpReader.canStartWith(text)) return 'http';
    // Only MySQL's server speaks first: packet 0, with the version 10 or with an error.
  } else if (opening.readUInt16BE(2) === 0 && [10, 0xff].includes(opening[4]!)) return 'mysql';
  throw new Unreadable('an unknown protocol');
}
