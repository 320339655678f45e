/**
 * Reads statements and their results from PostgreSQL's protocol, versions 3.0 and 3.2.
 *
 * A statement that a Sync follows ends with ReadyForQuery, not with CommandComplete: the Sync
 * commits it, so `INSERT 0 1` can still be followed by the error of a deferred constraint.
 *
 * Messages are named by their type byte. From the client: Q Query, P Parse, B Bind, D Describe,
 * E Execute, C Close, S Sync, F FunctionCall, p password. From the server: Z ReadyForQuery,
 * C CommandComplete, E ErrorResponse, D DataRow, T RowDescription, n NoData,
 * t ParameterDescription, K BackendKeyData, G CopyInResponse, W CopyBothResponse.
 *
 * To inject an error, the reader sends the server a failing substitute for the statement. The
 * server's error then quotes `errorMarker`, and is replaced with the injected one.
 */
import { errorMarker } from '../common/error-marker.ts';
import {
  type Injection,
  type ReaderListener,
  type ProtocolReader,
  type WireResult,
  Unreadable,
} from '../common/reader.ts';
import { postgresSubstitute } from './errors.ts';
import { Frames } from '../common/frames.ts';
import { type PostgresColumn, framingOf, PostgresMessage } from './message.ts';
import { Queue } from '../common/queue.ts';
import { parametersMax, ResultSummary } from '../common/rows.ts';
import { statementCache, unknownStatement } from '../common/statement-cache.ts';

interface Statement {
  readonly sql: string;
  /** The type OIDs of the parameters. */
  types: readonly number[];
  columns: readonly PostgresColumn[];
}

/** A statement with bound parameters. */
interface Portal {
  readonly sql: string;
  readonly statement: Statement;
  readonly parameters: readonly string[];
  /** The result columns' formats. Absent for a simple query, or if the Bind was truncated. */
  readonly formats?: readonly number[] | undefined;
}

/** A message that the server will respond to: a Describe, a lone Sync, or one that runs SQL. */
interface Pending {
  /** The statement to which the server's descriptions of parameters and columns apply. */
  readonly statement?: Statement | undefined;
  /** Present if the message runs SQL. `finish` reports the result to the listener. */
  readonly run?: { portal: Portal; results: ResultSummary; finish: (result: WireResult) => void };
  /** Whether the reply ends with ReadyForQuery, as after a simple query or a Sync. */
  endsWithReady: boolean;
  injection?: Injection | undefined;
}

const clientFraming = framingOf('\0BCDEFHPQSXcdfp');
const serverFraming = framingOf('123ACDEGHIKNRSTVWZcdnstv');
/** The codes that stand in place of a version in SSLRequest and GSSENCRequest. */
const encryptionRequests = new Set([80_877_103, 80_877_104]);
const notRun: WireResult = { text: 'skipped after the error', isError: true };

export class PostgresReader implements ProtocolReader {
  readonly #listener: ReaderListener;
  readonly #client = new Frames(clientFraming, (bytes, at, size) =>
    this.#request(new PostgresMessage(bytes, at, size)),
  );
  readonly #server = new Frames(serverFraming, (bytes, at, size) =>
    this.#reply(new PostgresMessage(bytes, at, size)),
  );
  readonly #prepared = statementCache<string, Statement>();
  /** Keyed by SQL, since a driver may describe a statement once and parse it again for each use. */
  readonly #described = statementCache<string, Statement>();
  readonly #portals = statementCache<string, Portal>();
  readonly #pending = new Queue<Pending>();
  /** The server replies to a request for encryption with a single byte. */
  #awaitsOneByte = false;
  /** The first error since the last ReadyForQuery. */
  #error: WireResult | undefined;
  #isInTransaction = false;
  /** Whether the open transaction has failed. */
  #isAborted = false;
  /** How many statements have no result yet. */
  #running = 0;
  /** A write outside of a transaction has had its result, and the next Sync commits it. */
  #isCommitDue = false;

  constructor(listener: ReaderListener) {
    this.#listener = listener;
  }

  fromClient(bytes: Buffer): void {
    this.#client.add(bytes);
  }

  fromServer(bytes: Buffer): void {
    if (!this.#awaitsOneByte || bytes.length === 0) return this.#server.add(bytes);
    this.#awaitsOneByte = false;
    const response = bytes.toString('latin1', 0, 1);
    if (response === 'S' || response === 'G') throw new Unreadable('TLS');
    if (response === 'N') this.#server.offset += 1;
    this.#server.add(response === 'N' ? bytes.subarray(1) : bytes);
  }

  holdFrom(isClient: boolean): number {
    return (isClient ? this.#client : this.#server).offset;
  }

  closed(): void {
    if (this.#error !== undefined) this.#ready(undefined);
  }

  #request(message: PostgresMessage): void {
    const type = message.type();
    if (type === 'Q') this.#run(portalOf(message.string()), true);
    else if (type === 'B') this.#bind(message);
    else if (type === 'E')
      this.#run(this.#portals.get(message.string()) ?? portalOf(unknownStatement), false);
    else if (type === 'S') this.#sync();
    else if (type === 'P') this.#parse(message);
    else if (type === 'D' || type === 'C') {
      // The first byte is P (0x50) for a portal, or S for a prepared statement.
      const isPortal = message.byte() === 0x50;
      const name = message.string();
      if (type === 'C') return void (isPortal ? this.#portals : this.#prepared).delete(name);
      const statement = isPortal ? this.#portals.get(name)?.statement : this.#prepared.get(name);
      if (statement && !isPortal) this.#described.set(statement.sql, statement);
      this.#pending.push({ statement, endsWithReady: false });
    } else if (type === 'F') this.#pending.push({ endsWithReady: true });
    else if (type === 'p') this.#listener.login?.();
    else if (type === '\0') {
      // A startup message, which has no type byte.
      this.#awaitsOneByte = encryptionRequests.has(message.int32());
      if (!this.#awaitsOneByte) this.#pending.push({ endsWithReady: true });
      this.#listener.login?.();
    }
    if (type === 'Q' || type === 'E') this.#inject(type === 'Q');
  }

  /** Asks whether the Query or Execute that was just read should fail, and if so substitutes it. */
  #inject(isSimple: boolean): void {
    const { injector } = this.#listener;
    const { start, offset } = this.#client;
    const injection = injector?.decide(start, !this.#isAborted && this.#running === 1);
    if (injection === undefined) return;
    this.#pending.last!.injection = injection;
    injector!.requests.replace(start, offset, postgresSubstitute(isSimple, injection.rollsBack));
  }

  /**
   * Records a prepared statement. It inherits types and columns from an earlier one with its SQL.
   */
  #parse(message: PostgresMessage): void {
    const name = message.string();
    const sql = message.string();
    const declaredTypes = message.integers(4);
    const previous = this.#prepared.get(name);
    const earlier = this.#described.get(sql) ?? (previous?.sql === sql ? previous : undefined);
    const types = earlier?.types.map((type, i) => declaredTypes[i] || type) ?? [];
    this.#prepared.set(name, {
      sql,
      types: types.concat(declaredTypes.slice(types.length)),
      columns: earlier?.columns ?? [],
    });
    this.#listener.prepared?.(sql);
  }

  /** Records a portal with its parameters. A single format code applies to all values. */
  #bind(message: PostgresMessage): void {
    const name = message.string();
    const statement = this.#prepared.get(message.string());
    if (statement === undefined) return void this.#portals.delete(name);
    const parameterFormats = message.integers(2);
    const count = message.int16();
    const parameters: string[] = [];
    for (let i = 0; i < count; i++)
      if (i < parametersMax)
        parameters.push(
          message.value(statement.types[i], parameterFormats[i] ?? parameterFormats[0]),
        );
      else message.skip(Math.max(0, message.int32()));
    const formats = message.isCut ? undefined : message.integers(2);
    this.#portals.set(name, { sql: statement.sql, statement, parameters, formats });
  }

  #run(portal: Portal, endsWithReady: boolean): void {
    const { sql: text, statement, parameters } = portal;
    const finish = this.#listener.onRequest({ text, parameters }, this.#client.offset);
    this.#running += 1;
    this.#pending.push({
      statement,
      run: { portal, results: new ResultSummary(), finish },
      endsWithReady,
    });
  }

  /**
   * Handles a Sync. It ends the last pending message if that has no Sync yet. If it commits a write
   * whose result is already reported, it is reported as a COMMIT of its own.
   */
  #sync(): void {
    const { last } = this.#pending;
    if (last?.endsWithReady === false) last.endsWithReady = true;
    else if (last === undefined && this.#isCommitDue) {
      this.#run(portalOf('COMMIT /* implicit */'), true);
      this.#pending.last!.run!.results.complete('COMMIT');
    } else this.#pending.push({ endsWithReady: true });
  }

  #reply(message: PostgresMessage): void {
    const type = message.type();
    const { first } = this.#pending;
    const { start, offset } = this.#server;
    // dsp sent a ROLLBACK in place of a failed commit, and the client must not see its reply.
    if (first?.injection?.rollsBack && !this.#error && (type === 'C' || type === 'Z'))
      this.#listener.injector!.replies.replace(start, offset);
    else if (type === 'Z') {
      // The status is I if idle, T in a transaction, and E in a failed one.
      const status = String.fromCodePoint(message.byte());
      this.#isAborted = status === 'E';
      this.#ready(status === 'I' ? 'closed' : 'open');
    } else if (type === 'K') this.#listener.identified?.(message.int32());
    else if (type === 'W') throw new Unreadable('replication');
    else if (type === 'E') {
      const { error, isFatal } = message.error();
      if (error.text.includes(errorMarker)) first?.injection?.replaceReply(start, offset);
      this.#error ??= error;
      if (isFatal) this.#ready('closed');
    } else if (first === undefined) return;
    else if (type === 't' && first.statement) first.statement.types = message.integers(4);
    else if (type === 'T' || type === 'n') {
      if (first.statement) first.statement.columns = type === 'T' ? message.columns() : [];
      if (!first.run && !first.endsWithReady) this.#pending.shift();
    } else this.#progress(first, type, message);
  }

  /** Handles a server message that belongs to the first pending statement. */
  #progress(pending: Pending, type: string, message: PostgresMessage): void {
    if (pending.run === undefined) return;
    const { portal, results, finish } = pending.run;
    const {
      formats,
      statement: { columns },
    } = portal;
    if (type === 'D')
      return results.addRow(message.int16(), columns, (i) =>
        message.value(columns[i]?.type, formats ? (formats[i] ?? formats[0]) : columns[i]?.format),
      );
    // During COPY FROM STDIN the server ignores the Sync that came with the Execute.
    if (type === 'G' && formats) pending.endsWithReady = false;
    // CommandComplete, EmptyQueryResponse and PortalSuspended.
    if (type !== 'C' && type !== 'I' && type !== 's') return;
    const tag = type === 'C' ? message.string().replace('INSERT 0', 'INSERT') : 'SELECT';
    const isRead = /^(?:SELECT|SHOW|FETCH)/.test(tag);
    results.complete(
      isRead ? results.rows : results.rowCount === 0 ? tag : `${tag}: ${results.rows}`,
    );
    // `#ready` finishes a statement that a Sync follows. Any other is finished here.
    if (pending.endsWithReady) return;
    this.#isInTransaction ||= tag === 'BEGIN' || tag === 'START TRANSACTION';
    this.#isCommitDue = !this.#isInTransaction && (this.#isCommitDue || !isRead);
    this.#pending.shift();
    this.#running -= 1;
    finish({ text: results.text });
  }

  /** Finishes the pending statements up to the next Sync. After an error the server skips them. */
  #ready(transaction: WireResult['transaction']): void {
    let error = this.#error;
    this.#error = undefined;
    this.#isInTransaction = transaction === 'open';
    this.#isCommitDue = false;
    for (let pending; (pending = this.#pending.shift());) {
      const { run, endsWithReady } = pending;
      run?.finish(error ? { ...error, transaction } : { text: run.results.text, transaction });
      if (run) this.#running -= 1;
      if (run && error) error = notRun;
      if (endsWithReady) return;
    }
  }
}

const portalOf = (sql: string): Portal => ({
  sql,
  statement: { sql, types: [], columns: [] },
  parameters: [],
});
