/**
 * Tracks and restores the data of a PostgreSQL server for `dsp explore`, with one store for each of
 * its databases.
 *
 * Triggers log the image (the row as text) and the ctid (physical address) of each written row.
 * `sync` drains the log into the ledger, which holds deltas: the net count of each image that was
 * added or removed since the last checkpoint. `reset` deletes the added rows by ctid, which needs
 * no key and no scan, and inserts the removed ones. These writes are logged too, so an empty ledger
 * proves that the data is restored. A large undo skips the log, and returns a digest of its rows.
 *
 * A table's `kind` is `r` if it holds rows, `p` if it is partitioned, and `m` for a materialized
 * view.
 */
import { hash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Client } from 'pg';
import { expandDeltas, Ledger, type Delta } from '../common/ledger.ts';
import { RowCache } from '../common/row-cache.ts';
import * as sql from './state-sql.ts';
import {
  requireSameSchema,
  SchemaChanged,
  statementMsMax,
  type OpenStores,
  type Origin,
  type ReadOrigin,
  type Store,
} from '../common/store.ts';

export const openStores: OpenStores = async (url, stack) => {
  const connect = async (database?: string): Promise<Client> => {
    const client = await connectTo(url, database, stack);
    await client.query(sql.session);
    return client;
  };
  const main = await connect();
  // A standby cannot be written. It gets the restored rows from its primary.
  if ((await main.query('SELECT WHERE pg_is_in_recovery()')).rowCount === 1) return [];
  // Make deadlocks repeatable: with so short a timeout, the victim is always the transaction that
  // closes the cycle.
  await main.query("ALTER SYSTEM SET deadlock_timeout = '1ms'");
  // No trial crashes a database, and a flush would slow each commit.
  await main.query('ALTER SYSTEM SET fsync = off');
  // Make reads from standbys repeatable: a commit returns only when all of them show it.
  const standbys = (await main.query(sql.listStandbys)).rowCount;
  if (standbys) {
    await main.query(`ALTER SYSTEM SET synchronous_standby_names = '${standbys} (*)'`);
    await main.query('ALTER SYSTEM SET synchronous_commit = remote_apply');
  }
  await main.query('SELECT pg_reload_conf()');
  const stores: Store[] = [];
  for (const { datname } of (await main.query<{ datname: string }>(sql.databases)).rows)
    stores.push(
      await new PostgresStore(datname === main.database ? main : await connect(datname)).open(),
    );
  return stores;
};

const errors = { unknownDatabase: '3D000', startingUp: '57P03' };
const startupPollMs = 100;
const standbyPollMs = 2;
/** The SQLSTATEs of `lock_not_available` and `deadlock_detected`. */
const conflictErrors = new Set(['55P03', '40P01']);
const isConflict = (error: unknown): boolean =>
  conflictErrors.has((error as { code: string }).code);

/** Asks the server for its uptime and its data folders, and waits while it is starting up. */
export const readOrigin: ReadOrigin = async (url) => {
  await using stack = new AsyncDisposableStack();
  let database: string | undefined;
  for (let waitedMs = 0; ; waitedMs += startupPollMs)
    try {
      const client = await connectTo(url, database, stack);
      return (await client.query<Origin>(sql.origin)).rows[0]!;
    } catch (error) {
      const { code } = error as { code?: string };
      // A migration may be about to create the database of the URL.
      if (code === errors.unknownDatabase && database === undefined) database = 'postgres';
      // The port is open during crash recovery too.
      else if (code === errors.startingUp && waitedMs < statementMsMax) await sleep(startupPollMs);
      else throw error;
    }
};

/** Connects to `database`, or to the URL's database if that is undefined. */
async function connectTo(
  url: string,
  database: string | undefined,
  stack: AsyncDisposableStack,
): Promise<Client> {
  const { default: pg } = await import('pg');
  // Only the URL counts: the shell's PGSSLMODE is meant for another server.
  const { host, port, user, password, database: urlDatabase } = new pg.Client(url);
  const limits = { connectionTimeoutMillis: statementMsMax, query_timeout: statementMsMax };
  const account = { user, password, database: database ?? urlDatabase };
  const client = new pg.Client({ host, port, ...account, ssl: false, ...limits });
  // A connection error also rejects the pending queries, which report it.
  await client.on('error', () => {}).connect();
  stack.defer(() => client.end());
  return client;
}

/**
 * How many attempts to lock tables use NOWAIT before later ones wait. Waiting could make a
 * background job of the service the victim of a deadlock.
 */
const attemptsWithoutWait = 10;
/** How many attempts may wait for their locks after those. */
const waitingAttemptsMax = 11;
/**
 * Limits the passes of one undo. A user's trigger that is enabled ALWAYS also fires during an undo,
 * so its writes need another pass.
 */
const passesMax = 5;
/** From this many deltas on, a table is restored without the log. */
const unloggedDeltasMin = 200;

type TableDelta = Delta<sql.PostgresTable>;
type DeltasByTable = Map<sql.PostgresTable, TableDelta[]>;

interface PlacedRow {
  readonly delta: TableDelta;
  readonly ctid: string;
}

class PostgresStore implements Store {
  tables: sql.PostgresTable[] = [];
  readonly ledger = new Ledger<sql.PostgresTable>();
  readonly #client: Client;
  readonly #byId = new Map<string, sql.PostgresTable>();
  /** The ctids of the logged rows that still exist, by table and image. */
  readonly #ctids = new Map<sql.PostgresTable, Map<string, Set<string>>>();
  readonly #rows = new RowCache();
  /** The content of each materialized view as one image, which is empty if it is not populated. */
  readonly #views = new Map<sql.PostgresTable, string>();
  /** Extra statements that the next reset must run. */
  readonly #resetStatements = new Set<string>();
  #schema = new Set<string>();
  /** The names of the server's databases at the first sync. */
  #databases: string | undefined;
  #hasSeenDdl = false;
  #mayHaveStandby = false;
  /** An object whose change cannot be undone: a rewritten table, or the list of databases. */
  #unrestorable: string | undefined;

  constructor(client: Client) {
    this.#client = client;
  }

  async open(): Promise<this> {
    const all = await this.#query<sql.PostgresTable>(sql.tables);
    this.tables = all.filter(({ kind }) => kind !== 'm');
    await this.#query(sql.install);
    for (const table of all) {
      this.#byId.set(table.id, table);
      this.#ctids.set(table, new Map());
      // One transaction for several tables could deadlock with one of the service.
      const triggers = `${table.kind === 'r' ? sql.watch(table) : ''}; ${sql.makePausable(table)}`;
      if (table.kind === 'm') this.#views.set(table, await this.#readView(table));
      else await this.#retryEndingLeaked(() => this.#query(triggers));
    }
    await this.#query(sql.watchSchema);
    this.#schema = await this.#readSchema();
    // A transaction that began before the last trigger existed may be logged only in part.
    await this.sync();
    this.checkpoint();
    return this;
  }

  checkpoint = (): void => this.ledger.checkpoint();
  dropCheckpoint = (): void => this.ledger.dropCheckpoint();

  async isBlocked(session: number): Promise<boolean> {
    const blockers = `pg_blocking_pids(${session}) || pg_safe_snapshot_blocking_pids(${session})`;
    return (await this.#query(`SELECT unnest(${blockers})`)).length > 0;
  }

  async setPaused(session: number, isPaused: boolean): Promise<void> {
    const lockOrUnlock = isPaused ? 'pg_advisory_lock' : 'pg_advisory_unlock';
    await this.#query(`SELECT ${lockOrUnlock}(${sql.pauseLock}, ${session})`);
  }

  async sync(): Promise<void> {
    await this.#record(await this.#query('EXECUTE drain'));
  }

  async reset(): Promise<void> {
    if (this.#byId.size === 0) return this.sync();
    this.#rows.age();
    await this.#restore();
    if (this.#mayHaveStandby) await this.#awaitStandbys();
  }

  /** Restores the last checkpoint. It waits for locks only after the NOWAIT attempts fail. */
  async #restore(): Promise<void> {
    for (let attempt = 0; attempt < attemptsWithoutWait; attempt++)
      try {
        await this.#undo({ mayWait: false });
        return;
      } catch (error) {
        // The log may show the cause, such as a dropped table, or more tables to lock.
        await this.sync();
        if (!isConflict(error)) throw error;
        // Back off by one more millisecond each time.
        await sleep(attempt);
      }
    await this.#retryEndingLeaked(() => this.#undo({ mayWait: true }));
  }

  /** Waits until the standbys have all commits, so that none serves the last execution's rows. */
  async #awaitStandbys(): Promise<void> {
    const [standby] = await this.#query<{ lsn: string }>(sql.flushForStandbys);
    if (standby === undefined) return;
    for (let waitedMs = 0; waitedMs < statementMsMax; waitedMs += standbyPollMs) {
      if ((await this.#query(sql.standbysBehind(standby.lsn))).length === 0) return;
      await sleep(standbyPollMs);
    }
    throw new Error('a standby does not catch up');
  }

  /**
   * Locks the changed tables and undoes the ledger's deltas until none is left, in one transaction.
   *
   * The transaction commits even after an error. Each step drains the log into the ledger, and a
   * full rollback would return those entries to the log, to be counted twice. So each step ends
   * with a savepoint, and only the work after the last savepoint is discarded.
   */
  async #undo({ mayWait }: { mayWait: boolean }): Promise<void> {
    const keepWorkSoFar = 'SAVEPOINT drained';
    // After a success, the savepoint was the last statement, so this discards nothing.
    const discardFailedStep = 'ROLLBACK TO drained';
    const runStep = async (statements: readonly string[]): Promise<void> =>
      this.#record(await this.#query([...statements, `EXECUTE drain; ${keepWorkSoFar}`].join(';')));
    try {
      // The first step can fail too, so it needs a savepoint before it.
      await runStep([`BEGIN; ${keepWorkSoFar}`, lockStatement(this.#deltasByTable, mayWait)]);
      for (let pass = 0; ; pass++) {
        const byTable = this.#deltasByTable;
        if (byTable.size + this.#resetStatements.size === 0) return;
        if (pass === passesMax)
          throw new Error(`${[...byTable.keys()][0]?.name} differs after it was restored`);
        const lock = lockStatement(byTable, mayWait);
        for (const [table, deltas] of byTable) {
          if (deltas.length < unloggedDeltasMin || table.reactsToUndo) continue;
          const entries = await this.#undoUnlogged(table, deltas, lock);
          await this.#query(entries ? keepWorkSoFar : discardFailedStep);
          for (const entry of entries ?? []) this.#recordRow(entry.delta, entry.ctid);
          if (entries) byTable.delete(table);
        }
        await runStep([
          lock,
          ...this.#resetStatements,
          ...[...byTable].flatMap(([table, deltas]) => this.#undoStatements(table, deltas)),
        ]);
        this.#resetStatements.clear();
      }
    } finally {
      await this.#query(`${discardFailedStep}; COMMIT`);
    }
  }

  get #deltasByTable(): DeltasByTable {
    return Map.groupBy(this.ledger.deltas, ({ table }) => table);
  }

  /** Returns the statements that undo one table's changes. */
  #undoStatements(table: sql.PostgresTable, deltas: readonly TableDelta[]): string[] {
    const removedImages = expandDeltas(deltas, -1).map(({ image }) => image);
    if (table.kind === 'm') return [sql.refill(table, removedImages[0]!)];
    const addedCtids = this.#addedRowsOf(deltas).map(({ ctid }) => ctid);
    return sql.restoring(table, [
      addedCtids.length > 0
        ? `DELETE FROM ONLY ${table.name} WHERE ctid = ANY (${sql.arrayLiteral(addedCtids)}::tid[])`
        : '',
      removedImages.length > 0 ? sql.insert(table, sql.arrayLiteral(removedImages)) : '',
    ]);
  }

  /** For each added image, as many copies as were added, the latest ones. */
  #addedRowsOf(deltas: readonly TableDelta[]): PlacedRow[] {
    const rows: PlacedRow[] = [];
    for (const delta of deltas.filter(({ count }) => count > 0))
      for (const ctid of [...this.#ctids.get(delta.table)!.get(delta.image)!].slice(-delta.count))
        rows.push({ delta, ctid });
    return rows;
  }

  /**
   * Undoes one table's changes without the log, and returns the entries that the log would have.
   * Returns undefined if the server's digests show that it has written other rows.
   */
  async #undoUnlogged(
    table: sql.PostgresTable,
    deltas: readonly TableDelta[],
    lock: string,
  ): Promise<PlacedRow[] | undefined> {
    const added = new Map(this.#addedRowsOf(deltas).map(({ ctid, delta }) => [ctid, delta]));
    const removed = expandDeltas(deltas, -1);
    const images = sql.arrayLiteral(removed.map(({ image }) => image));
    const writes = sql.replaceUnlogged(table, sql.arrayLiteral([...added.keys()]), images);
    const results = await this.#query<sql.Replaced>(
      [lock, ...sql.restoring(table, writes)].join(';'),
    );
    const [deletedCtids, insertedCtids] = results.map(({ ctids }) =>
      ctids ? ctids.split(' ') : [],
    ) as [string[], string[]];
    const deleted = deletedCtids.map((ctid) => added.get(ctid)!);
    const isExact =
      deleted.length === added.size &&
      [deleted, removed].every((rows, i) => digestOf(rows) === results[i]!.digest);
    if (!isExact) return undefined;
    const entriesOf = (rows: readonly TableDelta[], ctids: readonly string[], count: number) =>
      rows.map(({ image, row }, i) => ({
        delta: { table, image, count, row: row! },
        ctid: ctids[i]!,
      }));
    return [...entriesOf(deleted, deletedCtids, -1), ...entriesOf(removed, insertedCtids, 1)];
  }

  /** Applies log entries to the ledger. Throws `SchemaChanged` if they cannot be undone. */
  async #record(entries: readonly sql.LogEntry[]): Promise<void> {
    for (const entry of entries) {
      const table = this.#byId.get(entry.id);
      switch (entry.kind) {
        // In the first two cases, an unknown table or view can only come from DDL.
        case 'row':
          if (table) this.#recordRow(this.#deltaOf(table, entry), entry.ctid);
          else this.#hasSeenDdl = true;
          break;
        case 'refresh':
          if (table) this.#recordViewContent(table, await this.#readView(table));
          else this.#hasSeenDdl = true;
          break;
        case 'sequence':
          // After RESTART IDENTITY, new rows would collide with the restored ones.
          this.#resetStatements.add(sql.advanceSequence(entry.id, entry.payload));
          break;
        case 'full':
          this.#resetStatements.add('TRUNCATE _dsp.log');
          break;
        case 'sender':
          this.#mayHaveStandby = true;
          break;
        case 'table_rewrite':
          this.#unrestorable ??= table?.name;
          break;
        case 'databases':
          this.#recordDatabases(entry.payload);
          break;
        case 'ddl_command_end':
          this.#hasSeenDdl = true;
          break;
      }
    }
    if (this.#unrestorable !== undefined) throw new SchemaChanged(this.#unrestorable);
    if (this.#hasSeenDdl) requireSameSchema(this.#schema, await this.#readSchema());
    this.#hasSeenDdl = false;
  }

  #deltaOf(table: sql.PostgresTable, { payload: image, data, count }: sql.LogEntry): TableDelta {
    return { table, image, count, row: () => this.#rows.parse(data) };
  }

  #recordRow(delta: TableDelta, ctid: string): void {
    const { table, image, count } = delta;
    this.ledger.add(delta);
    const ctidsByImage = this.#ctids.get(table)!;
    const ctids = ctidsByImage.get(image);
    if (count > 0) ctidsByImage.set(image, (ctids ?? new Set<string>()).add(ctid));
    else if (ctids?.delete(ctid) && ctids.size === 0) ctidsByImage.delete(image);
  }

  #recordViewContent(view: sql.PostgresTable, content: string): void {
    this.ledger.add({ table: view, image: this.#views.get(view)!, count: -1 });
    this.ledger.add({ table: view, image: content, count: 1 });
    this.#views.set(view, content);
  }

  /** The first drain saves the list of databases, and each later one must match it. */
  #recordDatabases(names: string): void {
    this.#databases ??= names;
    if (names !== this.#databases) this.#unrestorable = 'a database';
  }

  /**
   * Runs `work`, which waits for locks. After a lock timeout or a deadlock, it ends the
   * transactions that the service has left open, and tries again.
   */
  async #retryEndingLeaked(work: () => Promise<unknown>, attempt = 1): Promise<void> {
    try {
      await work();
    } catch (error) {
      if (!isConflict(error) || attempt === waitingAttemptsMax) throw error;
      await this.#query(sql.endLeaked);
      await this.#retryEndingLeaked(work, attempt + 1);
    }
  }

  async #readView({ id, name }: sql.PostgresTable): Promise<string> {
    const populated = await this.#query(
      `SELECT FROM pg_class WHERE oid = ${id} AND relispopulated`,
    );
    if (populated.length === 0) return '';
    const query = `SELECT ARRAY(SELECT (v.*)::text FROM ${name} v ORDER BY 1)::text AS content`;
    return (await this.#query<{ content: string }>(query))[0]!.content;
  }

  async #readSchema(): Promise<Set<string>> {
    return new Set((await this.#query<{ line: string }>(sql.schema)).map(({ line }) => line));
  }

  async #query<Result>(text: string): Promise<Result[]> {
    return [await this.#client.query(text)].flat().flatMap(({ rows }) => rows as Result[]);
  }
}

/**
 * Returns the statement that locks the changed tables and the log. The lock on the log waits for
 * all uncommitted writes, and holds back new ones.
 */
function lockStatement(byTable: DeltasByTable, mayWait: boolean): string {
  const tables = [...byTable.keys()].filter(({ kind }) => kind === 'r');
  const names = [...tables.map(({ name }) => `ONLY ${name}`), '_dsp.log'];
  return `LOCK ${names.join()} IN EXCLUSIVE MODE ${mayWait ? '' : 'NOWAIT'}`;
}

/** See `Replaced.digest`. */
const digestOf = (rows: readonly TableDelta[]): string =>
  hash('sha256', rows.map(({ image }) => `${image}\n`).join(''));
