/** Reads statements and their results from the protocol of MySQL and MariaDB. */
import { Packet, type ValueType } from './mysql-packet.ts';
import { type Listener, type ProtocolReader, type Result, Unread, valueText } from './reader.ts';
import { Rows } from './rows.ts';

const commands = { query: 0x03, prepare: 0x16, execute: 0x17 };
/** COM_QUIT, COM_STMT_SEND_LONG_DATA and COM_STMT_CLOSE. */
const unanswered = new Set([0x01, 0x18, 0x19]);
const capabilities = { compress: 1 << 5, tls: 1 << 11, noEof: 1 << 24, attributes: 1 << 27 };
const [okMark, eofMark, errorMark] = [0x00, 0xfe, 0xff];
const moreResults = 0x08;

interface Prepared {
  readonly sql: string;
  readonly count: number;
  /** A client sends them only when they change. */
  types: ValueType[];
}

/** Gets the packets of the reply to one command, and returns after the last. */
type Reply = Generator<void, void, Packet>;

export class MysqlReader implements ProtocolReader {
  readonly #listener: Listener;
  readonly #client = new Unread();
  readonly #server = new Unread();
  readonly #prepared = new Map<number, Prepared>();
  readonly #replies: Reply[] = [];
  #isInReply = false;
  #hasGreeted = false;
  #offered = 0;
  #agreed: number | undefined;

  constructor(listener: Listener) {
    this.#listener = listener;
  }

  fromClient(bytes: Uint8Array): void {
    this.#client.add(bytes);
    for (const [sequence, packet] of packetsIn(this.#client)) {
      this.#agreed ??= packet.integer(4) & this.#offered;
      if (this.#has('tls') || this.#has('compress')) throw new Error('the packets are encoded');
      const reply = sequence === 0 ? this.#command(packet) : undefined;
      if (reply?.next().done === false) this.#replies.push(reply);
    }
  }

  fromServer(bytes: Uint8Array): void {
    this.#server.add(bytes);
    for (const [sequence, packet] of packetsIn(this.#server)) {
      if (!this.#hasGreeted) this.#greeting(packet);
      // A reply begins with the number 1. What follows the part that is read is skipped.
      else if (this.#replies.length > 0 && (this.#isInReply || sequence === 1)) {
        this.#isInReply = this.#replies[0]!.next(packet).done !== true;
        if (!this.#isInReply) this.#replies.shift();
      }
    }
  }

  #has(capability: keyof typeof capabilities): boolean {
    return ((this.#agreed ?? 0) & capabilities[capability]) !== 0;
  }

  #greeting(packet: Packet): void {
    this.#hasGreeted = true;
    packet.take(packet.bytes.indexOf(0) + 1);
    this.#listener.identified?.(packet.integer(4));
    packet.take(9);
    const lower = packet.integer(2);
    packet.take(3);
    this.#offered = lower | (packet.integer(2) << 16);
  }

  *#command(packet: Packet): Reply {
    const command = packet.integer(1);
    if (command === commands.query) {
      if (this.#has('attributes')) packet.take(2);
      yield* this.#run(packet.rest(), [], false);
    } else if (command === commands.execute) {
      const prepared = this.#prepared.get(packet.integer(4));
      packet.take(5);
      const parameters = prepared === undefined ? [] : this.#parameters(prepared, packet);
      yield* this.#run(prepared?.sql ?? 'a prepared statement', parameters, true);
    } else if (command === commands.prepare) {
      const [sql, reply] = [packet.rest(), yield];
      if (reply.integer(1) !== okMark) return;
      const [id, , count] = [reply.integer(4), reply.take(2), reply.integer(2)];
      this.#prepared.set(id, { sql, count, types: [] });
    } else if (!unanswered.has(command)) yield;
  }

  #parameters(prepared: Prepared, packet: Packet): string[] {
    if (prepared.count === 0) return [];
    const length = this.#has('attributes') ? packet.count() : prepared.count;
    const isNull = packet.nulls(length, 0);
    if (packet.integer(1) === 1)
      prepared.types = Array.from({ length }, () => {
        const type = { code: packet.integer(1), isUnsigned: packet.integer(1) >= 0x80 };
        if (this.#has('attributes')) packet.string();
        return type;
      });
    return prepared.types.map((type, index) => (isNull(index) ? 'NULL' : packet.binaryValue(type)));
  }

  *#run(sql: string, parameters: readonly string[], isBinary: boolean): Reply {
    const sent = { text: sql, parameters };
    const finish = this.#listener.began(sent, this.#client.offset);
    const results: string[] = [];
    for (let status = moreResults; status & moreResults;) {
      let last: Packet = yield;
      const rows = new Rows(sql);
      const hasRows = last.bytes[0] !== okMark && last.bytes[0] !== errorMark;
      if (hasRows) last = yield* this.#rows(last.count(), rows, isBinary);
      if (last.integer(1) === errorMark) return finish(errorOf(last));
      // An EOF packet has two bytes of warnings where an OK packet has its two counts.
      const [affected] =
        hasRows && !this.#has('noEof') ? [last.take(2)] : [last.count(), last.count()];
      status = last.integer(2);
      results.push(hasRows ? rows.text : changedText(sql, Number(affected)));
    }
    finish({ text: results.join('; ') });
  }

  /** Returns the packet after the last row. */
  *#rows(count: number, rows: Rows, isBinary: boolean): Generator<void, Packet, Packet> {
    const columns: Column[] = [];
    while (columns.length < count) columns.push(columnOf(yield));
    if (!this.#has('noEof')) yield;
    const names = columns.map(({ name }) => name);
    for (;;) {
      const packet: Packet = yield;
      if (packet.bytes[0] === eofMark || packet.bytes[0] === errorMark) return packet;
      rows.add(names, () =>
        isBinary ? binaryRow(packet, columns) : names.map(() => valueText(packet.string())),
      );
    }
  }
}

interface Column extends ValueType {
  readonly name: string;
}

function columnOf(packet: Packet): Column {
  // The catalogue, the schema, the table twice, and the column twice.
  const name = Array.from({ length: 6 }, () => String(packet.string()))[4]!;
  const fixed = packet.bytes.subarray(-12);
  return { name, code: fixed[6]!, isUnsigned: (fixed[7]! & 0x20) !== 0 };
}

function binaryRow(packet: Packet, columns: readonly Column[]): string[] {
  packet.take(1);
  const isNull = packet.nulls(columns.length, 2);
  return columns.map((column, index) => (isNull(index) ? 'NULL' : packet.binaryValue(column)));
}

const changedText = (sql: string, count: number): string =>
  /^\s*(INSERT|UPDATE|DELETE|REPLACE)/i.test(sql) ? `${count} row${count === 1 ? '' : 's'}` : 'OK';

const errorOf = (packet: Packet): Result => ({
  text: `${packet.integer(2)}: ${packet.rest().replace(/^#\w{5}/, '')}`,
  isError: true,
});

function* packetsIn(unread: Unread): Generator<[sequence: number, packet: Packet]> {
  while (unread.bytes.length >= 4) {
    const bytes = unread.take(4 + unread.bytes.readUIntLE(0, 3));
    if (bytes === undefined) return;
    yield [bytes[3]!, new Packet(bytes.subarray(4))];
  }
}
