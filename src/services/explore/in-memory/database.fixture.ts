/**
 * A tiny in-memory database that speaks PostgreSQL's simple query protocol, on a virtual clock.
 *
 * It has one table, `wallets (id, balance)`, and behaves like READ COMMITTED: transactions see
 * committed rows and their own writes, writers lock rows, and a deadlock fails the statement that
 * closes the cycle. It also provides the `State` of an exploration.
 */
import type { RowChange } from '../../../core/model/explore.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import type { DataSegment } from '../../../wire/protocols/common/ledger.ts';
import { type Clock, nsPerMs, sleep } from '../../../core/time.ts';
import type { State } from '../seams.ts';

/** The balances, by the id of the wallet. */
type Balances = Map<number, number>;

interface Session {
  readonly id: number;
  status: 'idle' | 'in-transaction' | 'aborted';
  readonly writes: Balances;
  /** Set while a statement waits for a row's lock. */
  waiting: { readonly row: number; readonly wake: () => void } | undefined;
}

export interface ServerSession {
  readonly greeting: Buffer;
  /** Runs a Query message, and resolves to the server's messages. */
  run(query: Uint8Array): Promise<Buffer>;
  /** Rolls back, as a server does when its connection ends. */
  close(): void;
}

/** The message is a SQLSTATE. */
class SqlFailure extends Error {}

const statuses = { idle: 'I', 'in-transaction': 'T', aborted: 'E' };
const select = /^SELECT balance FROM wallets WHERE id = (\d+)( FOR UPDATE( NOWAIT)?)?$/;
const update = /^UPDATE wallets SET balance = (balance \+ )?(\d+) WHERE id = (\d+)$/;
const slowSelect = /^SELECT pg_sleep\(([\d.]+)\) FROM wallets$/;

export class MemoryDatabase {
  /** The committed rows. A wallet that was never written has the balance 0. */
  #balances: Balances = new Map();
  readonly #clock: Clock;
  readonly #sessions: Session[] = [];
  readonly #lockHolders = new Map<number, Session>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  balanceOf(id: number): number {
    return this.#balances.get(id) ?? 0;
  }

  connect(): ServerSession {
    const id = this.#sessions.length + 1;
    const session: Session = { id, status: 'idle', writes: new Map(), waiting: undefined };
    this.#sessions.push(session);
    const ready = () => message('Z', statuses[session.status]);
    return {
      greeting: Buffer.concat([message('R', int32(0)), message('K', int32(id), int32(0)), ready()]),
      run: async (query) => {
        const sql = Buffer.from(query).toString('utf8', 5, query.length - 1);
        return Buffer.concat([...(await this.#runQuery(session, sql)), ready()]);
      },
      close: () => this.#endTransaction(session, false),
    };
  }

  stateAt(node: NodeId): State {
    const checkpoints = [new Map(this.#balances)];
    const restore = (checkpoint: Balances) => void (this.#balances = new Map(checkpoint));
    return {
      tables: { wallets: { key: ['id'], times: [], generated: [], references: {} } },
      nodes: [node],
      changes: async () => changesBetween(checkpoints.at(-1)!, this.#balances),
      reset: async () => restore(checkpoints.at(-1)!),
      checkpoint: async () => void checkpoints.push(new Map(this.#balances)),
      rollBack: async () => restore(checkpoints.pop()!),
      cut: async () => {
        const segment = new BalancesSegment(checkpoints, checkpoints[0]!, new Map(this.#balances));
        checkpoints.splice(0, Infinity, new Map(this.#balances));
        return segment;
      },
      isBlocked: async (_, id) => this.#sessions[id - 1]!.waiting !== undefined,
      [Symbol.asyncDispose]: async () => {},
    };
  }

  async #runQuery(session: Session, sql: string): Promise<Buffer[]> {
    const messages: Buffer[] = [];
    try {
      for (const statement of sql.split('; '))
        messages.push(...(await this.#runStatement(session, statement)));
      if (session.status === 'idle') this.#endTransaction(session, true);
    } catch (error) {
      if (!(error instanceof SqlFailure)) throw error;
      const wasInTransaction = session.status !== 'idle';
      this.#endTransaction(session, false);
      if (wasInTransaction) session.status = 'aborted';
      // dsp recognises the failure of its substitute for a statement by the text of that error.
      messages.push(message('E', `SERROR\0C${error.message}\0Mcannot run ${sql}\0\0`));
    }
    return messages;
  }

  async #runStatement(session: Session, sql: string): Promise<Buffer[]> {
    if (sql === 'COMMIT' || sql === 'ROLLBACK') {
      const commits = sql === 'COMMIT' && session.status !== 'aborted';
      this.#endTransaction(session, commits);
      return [completion(commits ? 'COMMIT' : 'ROLLBACK')];
    }
    if (session.status === 'aborted') throw new SqlFailure('25P02');
    if (sql === 'BEGIN') {
      session.status = 'in-transaction';
      return [completion('BEGIN')];
    }
    const read = (id: number) => session.writes.get(id) ?? this.balanceOf(id);
    if (select.test(sql)) {
      const [, id, locks, isImpatient] = select.exec(sql)!;
      if (isImpatient && (this.#lockHolders.get(Number(id)) ?? session) !== session)
        throw new SqlFailure('55P03');
      if (locks) await this.#lock(session, Number(id));
      return oneRow(read(Number(id)));
    }
    if (update.test(sql)) {
      const [, adds, value, id] = update.exec(sql)!;
      await this.#lock(session, Number(id));
      session.writes.set(Number(id), Number(value) + (adds ? read(Number(id)) : 0));
      return [completion('UPDATE 1')];
    }
    if (!slowSelect.test(sql)) throw new SqlFailure('42601');
    await sleep(this.#clock, Number(slowSelect.exec(sql)![1]) * 1000 * nsPerMs);
    return oneRow(0);
  }

  async #lock(session: Session, row: number): Promise<void> {
    while ((this.#lockHolders.get(row) ?? session) !== session) {
      const holder = this.#lockHolders.get(row)!;
      const isDeadlock = holder.waiting && this.#lockHolders.get(holder.waiting.row) === session;
      if (isDeadlock) {
        // Like PostgreSQL, the server takes a while to notice.
        const { promise, resolve } = Promise.withResolvers<void>();
        session.waiting = { row, wake: resolve };
        await Promise.race([promise, sleep(this.#clock, 50 * nsPerMs)]);
        session.waiting = undefined;
        throw new SqlFailure('40P01');
      }
      await new Promise<void>((wake) => (session.waiting = { row, wake }));
    }
    this.#lockHolders.set(row, session);
  }

  #endTransaction(session: Session, commits: boolean): void {
    if (commits) for (const [id, balance] of session.writes) this.#balances.set(id, balance);
    session.writes.clear();
    session.status = 'idle';
    session.waiting = undefined;
    for (const [row, holder] of this.#lockHolders)
      if (holder === session) this.#lockHolders.delete(row);
    for (const other of this.#sessions)
      if (other.waiting && !this.#lockHolders.has(other.waiting.row)) {
        other.waiting.wake();
        other.waiting = undefined;
      }
  }
}

class BalancesSegment implements DataSegment {
  readonly #checkpoints: Balances[];
  readonly #before: Balances;
  #after: Balances;

  constructor(checkpoints: Balances[], before: Balances, after: Balances) {
    this.#checkpoints = checkpoints;
    this.#before = before;
    this.#after = after;
  }

  undo(): void {
    this.#checkpoints[0] = this.#before;
  }

  redo(): void {
    this.#checkpoints[0] = this.#after;
  }

  extend(next: this): void {
    this.#after = next.#after;
  }
}

function changesBetween(before: Balances, after: Balances): RowChange[] {
  return [...after]
    .filter(([id, balance]) => balance !== (before.get(id) ?? 0))
    .map(([id, balance]) => ({
      table: 'wallets',
      before: { id, balance: before.get(id) ?? 0 },
      after: { id, balance },
    }));
}

export const startupMessage = message('', int32(0x3_00_00), '\0');

export const queryMessage = (sql: string): Buffer => message('Q', `${sql}\0`);

/** The client's view of a reply: the value of its row, if it has one. Throws for an error. */
export function parseReply(reply: Uint8Array): number {
  const bytes = Buffer.from(reply);
  let value = Number.NaN;
  for (let start = 0; start < bytes.length; start += 1 + bytes.readInt32BE(start + 1)) {
    const type = bytes.toString('latin1', start, start + 1);
    const body = bytes.subarray(start + 5, start + 1 + bytes.readInt32BE(start + 1));
    if (type === 'D') value = Number(body.subarray(6).toString());
    const fields = type === 'E' ? body.toString().split('\0') : [];
    const sqlState = fields.find((field) => field.startsWith('C'));
    if (sqlState !== undefined) throw new Error(sqlState.slice(1));
  }
  return value;
}

function message(type: string, ...parts: (Buffer | string)[]): Buffer {
  const body = Buffer.concat(parts.map((part) => Buffer.from(part)));
  return Buffer.concat([Buffer.from(type), int32(body.length + 4), body]);
}

function int32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
}

const completion = (tag: string): Buffer => message('C', `${tag}\0`);

const oneRow = (balance: number): Buffer[] => [
  message('T', '\0\x01balance\0', Buffer.alloc(18)),
  message('D', '\0\x01', int32(String(balance).length), String(balance)),
  completion('SELECT 1'),
];
