/** The fields of one packet of the MySQL protocol, in their order. */
import { valueText } from './reader.ts';

/** The size of a binary integer, by the code of its type. */
const integerBytes: Readonly<Record<number, number>> = { 1: 1, 2: 2, 3: 4, 8: 8, 9: 4, 13: 2 };
const [floatType, doubleType, nullType] = [4, 5, 6];
const dateTypes = new Set([7, 10, 12]);

export interface ValueType {
  readonly code: number;
  readonly isUnsigned: boolean;
}

export class Packet {
  readonly bytes: Buffer;
  #at = 0;

  constructor(bytes: Buffer) {
    this.bytes = bytes;
  }

  take(length: number): Buffer {
    if (this.#at + length > this.bytes.length) throw new RangeError('a packet ends too soon');
    return this.bytes.subarray(this.#at, (this.#at += length));
  }

  rest(): string {
    return this.take(this.bytes.length - this.#at).toString();
  }

  integer(length: number): number {
    return this.take(length).readUIntLE(0, Math.min(length, 6));
  }

  /** A length-encoded integer; -1 for the mark of NULL. */
  count(): number {
    const first = this.integer(1);
    if (first <= 0xfb) return first === 0xfb ? -1 : first;
    return this.integer([2, 3, 8][first - 0xfc] ?? 8);
  }

  /** A length-encoded string. */
  string(): Buffer | undefined {
    const length = this.count();
    return length === -1 ? undefined : this.take(length);
  }

  /** The bitmap of NULLs that comes before binary values. That of a row begins at its third bit. */
  nulls(count: number, firstBit: number): (index: number) => boolean {
    const bitmap = this.take((count + firstBit + 7) >> 3);
    return (index) => (bitmap[(index + firstBit) >> 3]! & (1 << ((index + firstBit) & 7))) !== 0;
  }

  binaryValue({ code, isUnsigned }: ValueType): string {
    const size = integerBytes[code];
    if (size !== undefined) {
      const bits = BigInt(`0x${Buffer.from(this.take(size).toReversed()).toString('hex')}`);
      return String(isUnsigned ? bits : BigInt.asIntN(8 * size, bits));
    }
    if (code === floatType) return String(Number(this.take(4).readFloatLE().toPrecision(7)));
    if (code === doubleType) return String(this.take(8).readDoubleLE());
    if (code === nullType) return 'NULL';
    return dateTypes.has(code) ? dateText(this.string()!) : valueText(this.string());
  }
}

function dateText(given: Buffer): string {
  const bytes = Buffer.concat([given], 7);
  const [month, day, ...time] = [...bytes.subarray(2)].map((part) => String(part).padStart(2, '0'));
  return `'${bytes.readUInt16LE()}-${month}-${day} ${time.join(':')}'`;
}
