/** The headers of HTTP/2 (HPACK, RFC 7541), as far as a gRPC client needs them. */
import { decodeHuffman } from './huffman.ts';

type HeaderField = readonly [name: string, value: string];

/** The first bits of each instruction. Those below it hold an integer. */
const indexed = 0x80;
const literalToIndex = 0x40;
const tableSize = 0x20;
const literal = 0x00;
/** The first bit of a string, before its length. */
const huffmanCoded = 0x80;

const staticEntries = 61;
const firstStatusIndex = 8;
const staticStatuses = ['200', '204', '206', '304', '400', '404', '500'];
/**
 * The server's table has at most 4,096 bytes, and an entry counts for at least 32. Indexes start
 * at the newest entry, so it does no harm to keep some that the server has evicted.
 */
const dynamicEntriesMax = 4096 / 32;

/** The result uses no table, so it can be sent any number of times. */
export function encodeHeaderBlock(headers: Readonly<Record<string, string>>): Buffer {
  const fields = Object.entries(headers).flatMap(([name, value]) => [
    Buffer.of(literal),
    encodeString(name),
    encodeString(value),
  ]);
  // A server that has lowered the table's size demands a confirmation, and 0 suits any limit.
  return Buffer.concat([Buffer.of(tableSize), ...fields]);
}

function encodeString(text: string): Buffer {
  const bytes = Buffer.from(text);
  const length = [Math.min(bytes.length, 127)];
  if (bytes.length >= 127) {
    let rest = bytes.length - 127;
    for (; rest >= 128; rest >>= 7) length.push(128 + (rest % 128));
    length.push(rest);
  }
  return Buffer.concat([Buffer.from(length), bytes]);
}

/** Must get all header blocks of one connection, in order. */
export class HeaderBlockDecoder {
  readonly #dynamicTable: HeaderField[] = [];
  #block: Buffer = Buffer.alloc(0);
  #offset = 0;

  /**
   * Of the standard headers in HPACK's static table, only `:status` has its name in the result.
   * Throws if the block is malformed.
   */
  decode(block: Buffer): Map<string, string> {
    const headers = new Map<string, string>();
    this.#block = block;
    this.#offset = 0;
    while (this.#offset < block.length) {
      const field = this.#readInstruction();
      if (field !== undefined) headers.set(field[0], field[1]);
    }
    return headers;
  }

  #readInstruction(): HeaderField | undefined {
    const first = this.#block[this.#offset]!;
    if (first >= indexed) return this.#fieldAt(this.#readInteger(7));
    if (first >= literalToIndex) {
      const field = this.#readLiteral(6);
      if (this.#dynamicTable.unshift(field) > dynamicEntriesMax) this.#dynamicTable.pop();
      return field;
    }
    if (first < tableSize) return this.#readLiteral(4);
    this.#readInteger(5);
    return undefined;
  }

  #readLiteral(indexBits: number): HeaderField {
    const index = this.#readInteger(indexBits);
    const name = index === 0 ? this.#readString() : this.#fieldAt(index)[0];
    return [name, this.#readString()];
  }

  #fieldAt(index: number): HeaderField {
    if (index <= staticEntries) {
      const status = staticStatuses[index - firstStatusIndex];
      return status === undefined ? ['', ''] : [':status', status];
    }
    const field = this.#dynamicTable[index - staticEntries - 1];
    if (field === undefined) throw new Error(`no header has the index ${index}`);
    return field;
  }

  #readString(): string {
    const isCoded = this.#block.readUInt8(this.#offset) >= huffmanCoded;
    const length = this.#readInteger(7);
    const bytes = this.#block.subarray(this.#offset, this.#offset + length);
    if (bytes.length !== length) throw new Error('a header is incomplete');
    this.#offset += length;
    return isCoded ? decodeHuffman(bytes) : bytes.toString('latin1');
  }

  /** If the bits in the first byte are all set, the rest follows in groups of seven. */
  #readInteger(firstBits: number): number {
    const mask = (1 << firstBits) - 1;
    let value = this.#block.readUInt8(this.#offset++) & mask;
    if (value < mask) return value;
    for (let factor = 1; ; factor *= 128) {
      const byte = this.#block.readUInt8(this.#offset++);
      value += (byte % 128) * factor;
      if (byte < 128) return value;
    }
  }
}
