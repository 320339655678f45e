/** Reads the fields of one PostgreSQL message, in their order. */
import { FieldCursor, type Framing } from '../common/frames.ts';
import { literalOf, skippedLiteral, valueBytesMax } from '../common/literals.ts';
import { binaryLiteral, boolType } from './values.ts';
import { type WireResult, Unreadable } from '../common/reader.ts';
import { columnName, columnsMax } from '../common/rows.ts';

export interface PostgresColumn {
  readonly name: string;
  /** The OID of the column's type. */
  readonly type: number;
  /** 0 for text, 1 for binary. */
  readonly format: number;
}

/**
 * Says how to split one direction into messages. A header is a type byte and a 32-bit length that
 * excludes that byte. `types` lists the valid type bytes. A client's startup messages have no type,
 * so their first byte is the zero of their length.
 */
export const framingOf = (types: string): Framing => ({
  headerBytes: 5,
  sizeOf(bytes, start) {
    const type = bytes[start]!;
    const size = type === 0 ? bytes.readInt32BE(start) : 1 + bytes.readInt32BE(start + 1);
    if (size < 5 || !types.includes(String.fromCodePoint(type))) throw new Unreadable();
    return size;
  },
});

export class PostgresMessage extends FieldCursor {
  /** Reads the header. */
  type(): string {
    const type = this.byte();
    this.skip(type === 0 ? 3 : 4);
    return String.fromCodePoint(type);
  }

  int16(): number {
    return this.lacks(2) ? 0 : this.bytes.readUInt16BE(this.skip(2));
  }

  int32(): number {
    return this.lacks(4) ? 0 : this.bytes.readInt32BE(this.skip(4));
  }

  /** Reads a count, and then that many integers. */
  integers(bytes: 2 | 4): number[] {
    const integers: number[] = [];
    for (let left = this.int16(); left > 0; left--)
      integers.push(bytes === 2 ? this.int16() : this.int32());
    return integers;
  }

  /**
   * Reads a length-prefixed value as a SQL literal. `type` and `format` are as in `PostgresColumn`.
   */
  value(type: number | undefined, format: number | undefined): string {
    if (this.lacks(4 + valueBytesMax)) return skippedLiteral;
    const size = this.int32();
    if (size < 0) return 'NULL';
    const isWhole = !this.lacks(size);
    const start = this.skip(size);
    if (format === 1 && isWhole)
      return binaryLiteral(type, this.bytes.subarray(start, this.position));
    const literal = literalOf(this.bytes, start, size);
    const isBool = type === boolType && /^'(?:t|true|f|false)'$/i.test(literal);
    return isBool ? String(/t/i.test(literal)) : literal;
  }

  /** Reads a RowDescription. */
  columns(): PostgresColumn[] {
    const columns: PostgresColumn[] = [];
    for (let left = Math.min(this.int16(), columnsMax); left > 0; left--) {
      const name = columnName(this.string());
      // After the name: table (4 bytes), column number (2), type (4), size (2), modifier (4),
      // format (2).
      const at = this.skip(18);
      columns.push({ name, type: this.bytes.readInt32BE(at + 6), format: this.bytes[at + 17]! });
    }
    return columns;
  }

  /**
   * Reads an ErrorResponse. Its fields are C code, M message, D detail, V severity and S localised
   * severity.
   */
  error(): { error: WireResult; isFatal: boolean } {
    const fields = new Map<string, string>();
    for (let field; !this.lacks(1) && (field = this.string()) !== '';)
      fields.set(field[0]!, field.slice(1));
    const blockedBy =
      Number(/blocked by process (\d+)/.exec(fields.get('D') ?? '')?.[1]) || undefined;
    return {
      error: { text: `${fields.get('C')}: ${fields.get('M')}`, isError: true, blockedBy },
      // Poolers send only the localised severity.
      isFatal: /^(?:FATAL|PANIC)$/.test(fields.get('V') ?? fields.get('S') ?? ''),
    };
  }
}
