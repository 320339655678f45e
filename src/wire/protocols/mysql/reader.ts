/**
 * Reads statements and their results from the protocol of MySQL and MariaDB.
 *
 * The server replies in order. Each command adds a `ReplyParser`, a generator that is fed packets,
 * to a queue. The first one consumes the server's packets until its reply is complete.
 *
 * To inject an error, the reader sends the server a harmless substitute for the statement, and
 * replaces the reply to that with the error.
 */
import { sqlTokens } from '../../../sql/tokens.ts';
import {
  type Injection,
  type ReaderListener,
  type ProtocolReader,
  type WireResult,
  Unreadable,
} from '../common/reader.ts';
import { mysqlDialect } from '../../../sql/mysql-dialect.ts';
import { mysqlHeader, mysqlSubstitute } from './errors.ts';
import { skippedLiteral } from '../common/literals.ts';
import { type Packet, packets, type ValueType } from './packet.ts';
import { type ReplyParser, MysqlSession, type MysqlStatement } from './session.ts';
import { Queue } from '../common/queue.ts';
import { parametersMax } from '../common/rows.ts';
import { statementCache, unknownStatement } from '../common/statement-cache.ts';

const commands = {
  query: 0x03,
  fieldList: 0x04,
  changeUser: 0x11,
  binlog: 0x12,
  prepare: 0x16,
  execute: 0x17,
  longData: 0x18,
  close: 0x19,
  fetch: 0x1c,
  binlogByGtid: 0x1e,
  bulk: 0xfa,
};
/** MariaDB's drivers use this id for the last prepared statement, before they know its real id. */
const lastPrepared = 0xff_ff_ff_ff;
/** The error code that marks a progress report of MariaDB. */
const progressCode = 0xff_ff;

interface Prepared extends MysqlStatement {
  /** The number of parameters. */
  count?: number;
  /** The types of the parameters. A client sends them only when they change. */
  types: readonly ValueType[];
  /** The parameters that were sent ahead of the next execution. */
  streamed?: Set<number> | undefined;
  /** Types that the server has missed, because their execution was replaced by an error. */
  unsentTypes?: Buffer | undefined;
}

export class MysqlReader implements ProtocolReader {
  readonly #listener: ReaderListener;
  readonly #client = packets((packet) => this.#request(packet));
  readonly #server = packets((packet) => this.#reply(packet));
  readonly #session = new MysqlSession();
  readonly #prepared = statementCache<number, Prepared>();
  readonly #replies = new Queue<ReplyParser>();
  /** Whether the server's greeting has been read. */
  #hasGreeted = false;
  /** Whether the client's first packet, which has its capabilities, has been read. */
  #hasAccepted = false;
  /** In the current packet, the position of the new-types flag and the end of the types. */
  #typesRange: readonly [number, number] | undefined;

  constructor(listener: ReaderListener) {
    this.#listener = listener;
  }

  fromClient(bytes: Buffer): void {
    this.#client.add(bytes);
  }

  fromServer(bytes: Buffer): void {
    this.#server.add(bytes);
  }

  holdFrom(isClient: boolean): number {
    return (isClient ? this.#client : this.#server).offset;
  }

  #request(packet: Packet): void {
    const session = this.#session;
    if (!this.#hasAccepted) {
      this.#hasAccepted = true;
      session.accept(packet);
      this.#expect(session.login());
    }
    // An empty packet ends a LOAD DATA LOCAL file. Otherwise sequence number 0 starts a command,
    // and any other packet is a step of a login.
    if (session.isSendingFile) session.isSendingFile = packet.mark !== undefined;
    else if (packet.sequence === 0) this.#expect(this.#command(packet));
    else this.#listener.login?.();
  }

  /** Runs a parser up to its first `yield`, and queues it for the server's packets. */
  #expect(reply: ReplyParser | undefined): void {
    if (reply?.next().done === false) this.#replies.push(reply);
  }

  #reply(packet: Packet): void {
    if (!this.#hasGreeted && !packet.isError) {
      this.#hasGreeted = true;
      const id = this.#session.offer(packet);
      return this.#listener.identified?.(id);
    }
    // MariaDB reports the progress of a long statement in error packets.
    if (
      packet.isError &&
      packet.end - packet.position > 2 &&
      packet.bytes.readUInt16LE(packet.position + 1) === progressCode
    )
      return;
    const reply = this.#replies.first;
    if (reply === undefined && !packet.endsRows) throw new Unreadable();
    if (reply?.next(packet).done) this.#replies.shift();
  }

  /** Reads the command at once, so that the pending reply does not keep the packet in memory. */
  #command(packet: Packet): ReplyParser | undefined {
    const packetAt = packet.position - 4;
    const command = packet.byte();
    switch (command) {
      case commands.query:
        if (this.#session.has('attributes')) {
          // Skip the query attributes. Their count is followed by the number of sets, which is
          // unused.
          const [count] = [packet.count(), packet.count()];
          this.#values({ types: [] }, count, packet);
        }
        return this.#run({ sql: packet.rest(), columns: [] }, [], false, () => this.#inject());
      case commands.execute:
      case commands.bulk: {
        const prepared = this.#prepared.get(packet.integer(4));
        if (prepared === undefined)
          return this.#run({ sql: unknownStatement, columns: [] }, [], true);
        prepared.count ??= countParameters(prepared.sql);
        this.#typesRange = undefined;
        const values =
          command === commands.bulk
            ? firstOfBatch(prepared, packet)
            : this.#parameters(prepared, packet);
        // Inject no error if values were streamed ahead: the server would keep them for the next
        // execution.
        const mayFail = prepared.streamed === undefined;
        prepared.streamed = undefined;
        const shown = values.slice(0, Math.min(prepared.count, parametersMax));
        return this.#run(prepared, shown, true, () => {
          const injection = mayFail ? this.#inject() : undefined;
          this.#keepTypes(prepared, packet, packetAt, injection !== undefined);
          return injection;
        });
      }
      case commands.prepare:
        return this.#prepare(packet.rest());
      case commands.longData: {
        const prepared = this.#prepared.get(packet.integer(4));
        if (prepared) (prepared.streamed ??= new Set()).add(packet.integer(2));
        return undefined;
      }
      case commands.close:
        this.#prepared.delete(packet.integer(4));
        return undefined;
      case commands.changeUser:
        return this.#session.login();
      case commands.binlog:
      case commands.binlogByGtid:
        throw new Unreadable('replication');
      default:
        return ignoredReply(command === commands.fetch || command === commands.fieldList);
    }
  }

  *#prepare(sql: string): ReplyParser {
    const prepared: Prepared = { sql, columns: [], types: [] };
    this.#prepared.set(lastPrepared, prepared);
    this.#listener.prepared?.(sql);
    const reply = yield;
    if (reply.isError) return;
    // The reply has a status byte, the statement's id, and the numbers of columns and parameters.
    const [, id, columns, count] = [1, 4, 2, 2].map((size) => reply.integer(size));
    prepared.count = count!;
    this.#prepared.set(id!, prepared);
    yield* this.#session.definitions(count!);
    prepared.columns = yield* this.#session.definitions(columns!);
  }

  /** Reads the parameters of an execution as SQL literals. */
  #parameters(prepared: Prepared, packet: Packet): string[] {
    if (!prepared.count) return [];
    // Skip the flags (1 byte) and the iteration count (4).
    packet.skip(5);
    return this.#values(
      prepared,
      this.#session.has('attributes') ? packet.count() : prepared.count,
      packet,
    );
  }

  /**
   * Reads a NULL bitmap, the types if they are new, and `count` values. Stores new types in
   * `owner`.
   */
  #values(owner: Pick<Prepared, 'types' | 'streamed'>, count: number, packet: Packet): string[] {
    if (count === 0) return [];
    const isNull = packet.nulls(count, 0);
    const flagAt = packet.position;
    if (packet.byte() === 1) owner.types = packet.types(count, this.#session.has('attributes'));
    this.#typesRange = [flagAt, packet.position];
    return owner.types.map((type, i) =>
      owner.streamed?.has(i) ? skippedLiteral : isNull(i) ? 'NULL' : packet.binaryValue(type),
    );
  }

  /** Reports a statement to the listener, lets `inject` fail it, and returns its reply's parser. */
  #run(
    statement: MysqlStatement,
    parameters: readonly string[],
    isBinary: boolean,
    inject?: () => Injection | undefined,
  ): ReplyParser {
    const finish = this.#listener.onRequest(
      { text: statement.sql, parameters },
      this.#client.offset,
    );
    return this.#result(this.#session.result(statement, isBinary), finish, inject?.());
  }

  *#result(
    reply: ReplyParser<WireResult>,
    finish: (result: WireResult) => void,
    injection?: Injection,
  ): ReplyParser {
    const result = yield* reply;
    if (!result.isError) injection?.replaceReply(this.#server.start, this.#server.offset);
    finish(result);
  }

  /** Asks whether the current command should fail, and if so replaces it with the substitute. */
  #inject(): Injection | undefined {
    const { injector } = this.#listener;
    const { start, offset } = this.#client;
    const injection = injector?.decide(start);
    if (injection === undefined) return undefined;
    const substitute = mysqlSubstitute(this.#session.has('attributes'), injection.rollsBack);
    injector!.requests.replace(start, offset, substitute);
    return injection;
  }

  /**
   * Keeps the server's parameter types up to date. A client sends them only once, so the server
   * misses them if that execution was replaced by an error. This saves them, and adds them to the
   * next execution that has none. `packetAt` is where the packet begins in `bytes`.
   */
  #keepTypes(prepared: Prepared, { bytes }: Packet, packetAt: number, isReplaced: boolean): void {
    if (this.#typesRange === undefined) return;
    const [from, to] = this.#typesRange;
    const { unsentTypes } = prepared;
    const hasTypes = bytes[from] === 1;
    if (!isReplaced) prepared.unsentTypes = undefined;
    else if (hasTypes) prepared.unsentTypes = Buffer.from(bytes.subarray(from, to));
    if (isReplaced || hasTypes || unsentTypes === undefined) return;
    const injector = this.#listener.injector!;
    const { start, offset } = this.#client;
    // The packet is too large to edit, and without the types the server would misread it.
    if (!injector.requests.canReplaceFrom(start)) return void (injector.response = 'reset');
    // The new payload excludes the header (4 bytes), and the saved types replace the flag (1).
    const header = mysqlHeader(offset - start - 5 + unsentTypes.length);
    const head = Buffer.concat([header, bytes.subarray(packetAt + 4, from), unsentTypes]);
    injector.requests.replace(start, start + to - packetAt, head);
  }
}

const countParameters = (sql: string): number =>
  sqlTokens(sql, mysqlDialect).filter(({ text }) => text === '?').length;

/** Consumes the reply to a command that is not recorded. */
function* ignoredReply(hasRows: boolean): ReplyParser {
  for (let packet = yield; !packet.endsRows; packet = yield) if (!hasRows) return;
}

/**
 * Reads the first row of a MariaDB batch. An indicator precedes each value: 0 if the value follows,
 * or else NULL, DEFAULT or IGNORE.
 */
function firstOfBatch(prepared: Prepared, packet: Packet): string[] {
  // The flag 0x80 means that the types follow.
  if (packet.integer(2) & 0x80) prepared.types = packet.types(prepared.count!, false);
  return prepared.types.map((type) => {
    const indicator = packet.lacks(1) ? 0 : packet.byte();
    return indicator === 0 ? packet.binaryValue(type) : indicator === 1 ? 'NULL' : 'DEFAULT';
  });
}
