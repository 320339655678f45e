/** Reads the fields of one MySQL packet, in their order. */
import { FieldCursor, Frames } from '../common/frames.ts';
import {
  float32Text,
  literalOf,
  padded,
  skippedLiteral,
  timeText,
  valueBytesMax,
} from '../common/literals.ts';
import type { WireResult } from '../common/reader.ts';
import { columnName } from '../common/rows.ts';

/** The size of a binary integer, by the code of its type. */
const integerBytes: Readonly<Record<number, number>> = { 1: 1, 2: 2, 3: 4, 8: 8, 9: 4, 13: 2 };
/** The codes of the other column types that need special decoding. */
const types = {
  float: 4,
  double: 5,
  null: 6,
  timestamp: 7,
  date: 10,
  time: 11,
  datetime: 12,
  bit: 16,
};
/** A header is three bytes of payload length and one of sequence number. */
const framing = {
  headerBytes: 4,
  sizeOf: (bytes: Buffer, start: number) => 4 + bytes.readUIntLE(start, 3),
};

export interface ValueType {
  readonly code: number;
  readonly isUnsigned: boolean;
}

export interface MysqlColumn extends ValueType {
  readonly name: string;
}

/** Splits bytes into packets. The continuation packets of a payload over 16 MB are skipped. */
export function packets(handle: (packet: Packet) => void): Frames {
  let continues = false;
  return new Frames(framing, (bytes, start, size) => {
    if (!continues) handle(new Packet(bytes, start, size));
    continues = size === 4 + 0xff_ff_ff;
  });
}

export class Packet extends FieldCursor {
  readonly sequence = this.bytes[this.skip(4) + 3]!;
  /** The payload's first byte, which shows the packet's type. */
  readonly mark = this.position < this.end ? this.bytes[this.position] : undefined;
  readonly isError = this.mark === 0xff;
  /**
   * Whether this is an error or EOF packet. A row that begins with a value of 16 MB starts with the
   * same byte as EOF, but is long enough to be cut.
   */
  readonly endsRows = this.isError || (this.mark === 0xfe && !this.isCut);

  /** Reads a little-endian integer of `length` bytes. Only the lower six count. */
  integer(length: number): number {
    return this.bytes.readUIntLE(this.skip(length), Math.min(length, 6));
  }

  /** Reads a length-encoded integer. Returns -1 for NULL. */
  count(): number {
    const first = this.byte();
    if (first <= 0xfb) return first === 0xfb ? -1 : first;
    // 0xfc, 0xfd and 0xfe announce an integer of 2, 3 and 8 bytes.
    return this.integer([2, 3, 8][first - 0xfc] ?? 8);
  }

  /**
   * Reads the NULL bitmap that precedes `count` binary values, and returns a test for whether a
   * value is NULL. A row's bitmap starts at bit 2.
   */
  nulls(count: number, firstBit: number): (index: number) => boolean {
    const at = this.skip((count + firstBit + 7) >> 3);
    return (i) => (this.bytes[at + ((i + firstBit) >> 3)]! & (1 << ((i + firstBit) & 7))) !== 0;
  }

  /** Reads the types of `length` parameters. With query attributes a name follows each type. */
  types(length: number, haveNames: boolean): ValueType[] {
    return Array.from({ length: Math.min(length, 0xff_ff) }, () => {
      const type = { code: this.byte(), isUnsigned: this.byte() >= 0x80 };
      if (haveNames) this.skip(this.count());
      return type;
    });
  }

  /** Reads a column definition. */
  column(): MysqlColumn {
    // Skip the catalogue, the schema, the table's alias and its name.
    for (let i = 0; i < 4; i++) this.skip(this.count());
    const { bytes, end } = this;
    const name = columnName(bytes.toString('utf8', this.skip(this.count()), this.position));
    // The packet ends with the type (1 byte), flags (2, 0x20 is UNSIGNED), decimals (1) and filler
    // (2).
    return { name, code: bytes[end - 6]!, isUnsigned: (bytes[end - 5]! & 0x20) !== 0 };
  }

  error(): WireResult {
    this.skip(1);
    const code = this.integer(2);
    const text = `${code}: ${this.rest().replace(/^#\w{5}/, '')}`;
    // An error has no status, but a deadlock always rolls the transaction back.
    return { text, isError: true, transaction: code === 1213 ? 'closed' : undefined };
  }

  /** Reads a length-prefixed value as a SQL literal. The length takes up to 9 bytes. */
  textValue(code?: number): string {
    if (this.lacks(9 + valueBytesMax)) return skippedLiteral;
    const size = this.count();
    // Hibernate stores a boolean as BIT(1).
    if (code === types.bit && size === 1) return String(this.byte());
    return size === -1 ? 'NULL' : literalOf(this.bytes, this.skip(size), size);
  }

  /** Reads a value of the binary protocol, which prepared statements use, as a SQL literal. */
  binaryValue(type: ValueType | undefined): string {
    if (type === undefined || this.lacks(9 + valueBytesMax)) return skippedLiteral;
    const { code, isUnsigned } = type;
    const { bytes } = this;
    const size = integerBytes[code];
    if (size !== undefined) {
      const bits = size === 8 ? bytes.readBigUInt64LE(this.skip(8)) : BigInt(this.integer(size));
      return String(isUnsigned ? bits : BigInt.asIntN(8 * size, bits));
    }
    if (code === types.float) return float32Text(bytes.readFloatLE(this.skip(4)));
    if (code === types.double) return String(bytes.readDoubleLE(this.skip(8)));
    if (code === types.null) return 'NULL';
    if (code !== types.timestamp && (code < types.date || code > types.datetime))
      return this.textValue(code);
    // A date or time has a length byte. Trailing parts that are zero are not sent, so pad to 12
    // bytes.
    const sent = bytes.subarray(this.skip(this.byte()), this.position);
    return `'${temporalText(code, Buffer.concat([sent], 12))}'`;
  }
}

/**
 * Formats a binary date or time. A TIME is a sign (1 byte), days (4) and a time of day. The others
 * are a year (2), month (1), day (1) and a time of day. A time of day is hours, minutes and seconds
 * (1 each) and microseconds (4).
 */
function temporalText(code: number, bytes: Buffer): string {
  const microsecondsOfDayAt = (at: number): number =>
    (bytes[at]! * 3600 + bytes[at + 1]! * 60 + bytes[at + 2]!) * 1e6 + bytes.readUInt32LE(at + 3);
  if (code === types.time)
    return timeText((bytes[0] ? -1 : 1) * (bytes.readUInt32LE(1) * 864e8 + microsecondsOfDayAt(5)));
  const date = `${padded(bytes.readUInt16LE(), 4)}-${padded(bytes[2]!, 2)}-${padded(bytes[3]!, 2)}`;
  return code === types.date ? date : `${date} ${timeText(microsecondsOfDayAt(4))}`;
}
