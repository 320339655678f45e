/**
 * Tracks the capabilities that a MySQL client and server have negotiated, and parses replies, whose
 * layout depends on them.
 */
import { cachedSqlAccess } from '../../../sql/access.ts';
import { mysqlDialect } from '../../../sql/mysql-dialect.ts';
import type { MysqlColumn, Packet } from './packet.ts';
import { type WireResult, Unreadable } from '../common/reader.ts';
import { ResultSummary } from '../common/rows.ts';

/**
 * A generator that receives the packets of one reply through `yield`, and returns after the last.
 */
export type ReplyParser<Value = void> = Generator<void, Value, Packet>;

export interface MysqlStatement {
  readonly sql: string;
  /** MariaDB repeats the columns of a prepared statement only when they change. */
  columns: readonly MysqlColumn[];
}

const capabilities = {
  mysql: 1,
  zlib: 1 << 5,
  tls: 1 << 11,
  noEof: 1 << 24,
  optionalColumns: 1 << 25,
  zstd: 1 << 26,
  attributes: 1 << 27,
};
/** One of MariaDB's extended capabilities. */
const cachedColumns = 1 << 4;
/** The status flags of an OK or EOF packet. */
const status = { inTransaction: 0x01, moreResults: 0x08, cursor: 0x40 };
/** The first bytes of an OK packet, and of the server's request for a LOAD DATA LOCAL file. */
const okMark = 0x00;
const fileMark = 0xfb;
const tableColumnsMax = 0xff_ff;

/** An SSLRequest is a login packet that ends before the user name. The TLS handshake follows. */
export const tlsRequestBytes = 36;
const tlsRequestHeader = Buffer.of(tlsRequestBytes - 4, 0, 0, 1);

/** Whether a client's first bytes begin with an SSLRequest. Undefined if more are needed. */
export function tlsRequestIn(bytes: Buffer): boolean | undefined {
  if (bytes.subarray(0, 4).some((byte, i) => byte !== tlsRequestHeader[i])) return false;
  if (bytes.length < tlsRequestBytes) return undefined;
  return (bytes.readUInt32LE(4) & capabilities.tls) !== 0;
}

export class MysqlSession {
  /** True during LOAD DATA LOCAL, whose packets may have the sequence number of a command. */
  isSendingFile = false;
  /** The flags that the server offers, and after `accept` those that both sides support. */
  #capabilities = 0;
  /** The same for MariaDB's extended capabilities. */
  #extended = 0;

  has(capability: keyof typeof capabilities): boolean {
    return (this.#capabilities & capabilities[capability]) !== 0;
  }

  /** Reads the greeting, and returns the server's number for the connection. */
  offer(packet: Packet): number {
    packet.string();
    // After the server's version come: the id, salt and filler, the lower capabilities, character
    // set and status, the upper capabilities, and the salt's length with reserved bytes.
    const [id, , lower, , upper] = [4, 9, 2, 3, 2, 7].map((size) => packet.integer(size));
    this.#capabilities = lower! | (upper! << 16);
    this.#extended = this.has('mysql') ? 0 : packet.integer(4);
    return id!;
  }

  /** Reads the client's first packet, up to where its user name begins. */
  accept(packet: Packet): void {
    this.#capabilities &= packet.integer(4);
    // The login after the TLS handshake has the flag too. It is visible if the relay decrypts.
    if (this.has('tls') && packet.sequence === 1) throw new Unreadable('TLS');
    if (this.has('zlib') || this.has('zstd')) throw new Unreadable('compression');
    // Skip the maximum packet size (4 bytes), the character set (1) and reserved bytes (19).
    packet.skip(24);
    this.#extended &= packet.integer(4);
  }

  /** Consumes the server's packets until the login has succeeded or failed. */
  *login(): ReplyParser {
    for (let packet = yield; packet.mark !== okMark && !packet.isError;) packet = yield;
  }

  /** Reads the parameter or column definitions in the reply to a PREPARE. */
  *definitions(count: number): ReplyParser<MysqlColumn[]> {
    const columns = yield* this.#columns(count);
    if (count > 0 && !this.has('noEof')) yield;
    return columns;
  }

  /** Parses the reply to a statement, which may have several results, into a summary. */
  *result(statement: MysqlStatement, isBinary: boolean): ReplyParser<WireResult> {
    const results = new ResultSummary();
    for (;;) {
      let last = yield;
      if (last.mark === fileMark) {
        this.isSendingFile = true;
        last = yield;
      }
      const hasRows = last.mark !== okMark && !last.isError;
      if (hasRows) last = yield* this.#rows(last, statement, results, isBinary);
      if (last.isError) return last.error();
      last.skip(1);
      // An EOF packet has two bytes of warnings where an OK packet has its two counts.
      const [affected] =
        hasRows && !this.has('noEof') ? [0, last.skip(2)] : [last.count(), last.count()];
      const flags = last.integer(2);
      if (!hasRows) results.complete(changedText(statement.sql, affected));
      else results.complete(flags & status.cursor ? 'a cursor' : results.rows);
      if (!(flags & status.moreResults))
        return {
          text: results.text,
          transaction: flags & status.inTransaction ? 'open' : 'closed',
        };
    }
  }

  *#columns(count: number): ReplyParser<MysqlColumn[]> {
    if (count > tableColumnsMax) throw new Unreadable();
    const columns: MysqlColumn[] = [];
    while (columns.length < count) columns.push((yield).column());
    return columns;
  }

  /** Reads one result set into `results`. Returns the packet after the last row. */
  *#rows(
    first: Packet,
    statement: MysqlStatement,
    results: ResultSummary,
    isBinary: boolean,
  ): ReplyParser<Packet> {
    const count = first.count();
    const mayOmit = this.has('optionalColumns') || (this.#extended & cachedColumns) !== 0;
    // If the definitions may be omitted, a byte says whether they follow.
    if (!mayOmit || first.byte() === 1) statement.columns = yield* this.#columns(count);
    const { columns } = statement;
    if (!this.has('noEof')) {
      // An EOF packet ends the definitions: a mark (1 byte), warnings (2) and status flags (2). If
      // the flags show a cursor, no rows follow.
      const eof = yield;
      if (!eof.endsRows || eof.end - eof.position < 5) throw new Unreadable();
      if (eof.isError || eof.bytes[eof.position + 3]! & status.cursor) return eof;
    }
    for (;;) {
      const row = yield;
      if (row.endsRows) return row;
      if (isBinary) {
        row.skip(1);
        const isNull = row.nulls(count, 2);
        results.addRow(count, columns, (i) => (isNull(i) ? 'NULL' : row.binaryValue(columns[i])));
      } else results.addRow(count, columns, (i) => row.textValue(columns[i]?.code));
    }
  }
}

/** The result of a statement that returns no rows: the number that it changed, or `OK`. */
const changedText = (sql: string, count: number): string =>
  count > 0 || cachedSqlAccess(sql, mysqlDialect).kind === 'write'
    ? `${count} row${count === 1 ? '' : 's'}`
    : 'OK';
