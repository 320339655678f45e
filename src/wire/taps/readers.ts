/** Detects a connection's protocol from its first bytes, and runs that protocol's reader. */
import { protocolNamed, protocols } from '../protocols/registry.ts';
import type { ProtocolName } from '../../core/model/exchange.ts';
import {
  type ReaderListener,
  type ProtocolReader,
  type Reader,
  Unreadable,
} from '../protocols/common/reader.ts';

export const readerFor = (listener: ReaderListener, protocol?: ProtocolName): Reader =>
  new ConnectionReader(listener, protocol);

/** The length of the shortest first message, `PING\r\n`. */
const openingBytes = 6;

class ConnectionReader implements Reader {
  protocol: ProtocolName | undefined;
  readonly #listener: ReaderListener;
  #reader: ProtocolReader | undefined;
  #opening = Buffer.alloc(0);
  #hasStopped = false;

  constructor(listener: ReaderListener, protocol: ProtocolName | undefined) {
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
        // A TLS handshake record starts with the type 0x16 and the major version 3.
        if (isClient && bytes[0] === 0x16 && bytes[1] === 3) throw new Unreadable('TLS');
        this.protocol ??= detectProtocol(this.#opening, isClient);
        this.#reader = protocolNamed(this.protocol).createReader(this.#listener);
      }
      if (isClient) this.#reader.fromClient(bytes);
      else this.#reader.fromServer(bytes);
    } catch (error) {
      // dsp must not reject traffic that it fails to parse, so any error only ends the reading.
      this.#stop();
      this.#listener.unreadable?.((error instanceof Unreadable ? error : new Unreadable()).reason);
    }
  }

  #stop(): void {
    this.#hasStopped = true;
    this.#reader = undefined;
  }
}

function detectProtocol(opening: Buffer, isClient: boolean): ProtocolName {
  const detected = protocols.find((protocol) => protocol.detect(opening, isClient));
  if (detected === undefined) throw new Unreadable('an unknown protocol');
  return detected.name;
}
