/**
 * Tracks and restores the data of a MySQL or MariaDB server for `dsp explore`.
 *
 * Triggers write the key of each changed row to a log table. `sync` empties the log, and the
 * mirror, an in-memory copy of all rows, finds what changed. The ledger holds the result as deltas:
 * the net count of each row that was added or removed since the last checkpoint, by the row's image
 * (its values as text). `reset` deletes the added rows and inserts the removed ones, in one
 * transaction.
 */
import { expandDeltas, type Delta } from '../common/ledger.ts';
import { connectMysql } from './state-connection.ts';
import { Mirror } from './state-mirror.ts';
import * as sql from './state-sql.ts';
import { requireSameSchema, type OpenStores, type Store } from '../common/store.ts';

export { readOrigin } from './state-origin.ts';

export const openStores: OpenStores = async (url, stack) => {
  const query = await connectMysql(url, stack);
  // A replica gets the restored rows from its source.
  if (
    (await query("SHOW GLOBAL VARIABLES WHERE Variable_name = 'read_only' AND Value <> 'OFF'"))
      .length > 0
  )
    return [];
  await query(sql.install);
  return [await new MysqlStore(query, await sql.readTables(query)).open()];
};

const retriedErrors = { duplicate: 1062, lockTimeout: 1205, deadlock: 1213 };
const attemptsMax = 30;
/** Limits the passes of an undo, since a background job may insert rows as fast as they go. */
const passesMax = 5;
const statementsPerBatch = 50;

/** The transactions that may block a statement, as SQL conditions on the table INNODB_TRX. */
const blockers = { anyTransaction: 'TRUE', lockHolders: 'trx_lock_structs > 0' };

class MysqlStore implements Store {
  readonly tables: readonly sql.MysqlTable[];
  readonly #mirror = new Mirror();
  readonly ledger = this.#mirror.ledger;
  readonly #query: sql.Query;
  /** The schema when the store opened, one line for each object. It must not change. */
  #schema = new Set<string>();
  /** The server's counts of DDL statements at the last check, as lines of name and value. */
  #ddlCounters = new Set<string>();

  constructor(query: sql.Query, tables: readonly sql.MysqlTable[]) {
    this.#query = query;
    this.tables = tables;
  }

  async open(): Promise<this> {
    const uninstall = await sql.uninstallStatements(this.#query);
    for (const statement of [...uninstall, ...this.tables.flatMap(sql.watch)])
      await this.#retry(() => this.#query(statement), blockers.anyTransaction);
    this.#ddlCounters = await this.#readDdlCounters();
    await sql.guardTriggers(this.#query);
    this.#schema = await this.#queryLines(sql.schema);
    // Load all rows into the mirror.
    for (const table of this.tables) this.#mirror.mark(table, sql.allRows);
    await this.#drainLog();
    return this;
  }

  checkpoint = (): void => this.ledger.checkpoint();
  dropCheckpoint = (): void => this.ledger.dropCheckpoint();

  /**
   * Whether the session waits for a row, table or user lock. This parses InnoDB's status text,
   * because INNODB_TRX is a cache that stays stale for as long as it is polled.
   */
  async isBlocked(session: number): Promise<boolean> {
    const [engine, waiting] = await this.#query<{ Status: string }>(`SHOW ENGINE INNODB STATUS;
      SELECT 1 FROM information_schema.PROCESSLIST WHERE ID = ${session} AND STATE RLIKE '^(User|Waiting for .*) lock'`);
    const transactionList = engine!.Status.split('LIST OF TRANSACTIONS').at(-1)!;
    return (
      waiting !== undefined ||
      new RegExp(`^LOCK WAIT .*\n\\w+ thread id ${session},`, 'm').test(transactionList)
    );
  }

  async setPaused(session: number, isPaused: boolean): Promise<void> {
    const lock = sql.pauseLockOf(String(session));
    await this.#query(isPaused ? `DO GET_LOCK(${lock}, 1)` : `DO RELEASE_LOCK(${lock})`);
  }

  async sync(): Promise<void> {
    await this.#handleUnloggedChanges();
    await this.#drainLog();
  }

  async reset(): Promise<void> {
    await this.#handleUnloggedChanges();
    await this.#retry(async () => {
      // The lock waits for uncommitted writes.
      await this.#drainLog('FOR UPDATE');
      if (this.ledger.deltas.length > 0) await this.#undo();
    }, blockers.lockHolders);
  }

  /**
   * Undoes the ledger's changes. Restored rows stay locked, so each further pass only has to undo
   * what other sessions wrote in the meantime.
   */
  async #undo(): Promise<void> {
    const passes: Delta<sql.MysqlTable>[][] = [];
    const markInMirror = (deltas: readonly Delta<sql.MysqlTable>[]): void => {
      for (const { table, image } of deltas) this.#mirror.mark(table, sql.keyIn(table, image));
    };
    try {
      await this.#query('BEGIN');
      while (this.ledger.deltas.length > 0 && passes.length < passesMax) {
        const { deltas } = this.ledger;
        passes.push(deltas);
        await this.#inBatches([
          ...statementsFor(expandDeltas(deltas, 1), sql.remove),
          ...statementsFor(expandDeltas(deltas, -1), sql.insert),
        ]);
        markInMirror(deltas);
        await this.#drainLog();
      }
      // Later writes of other sessions may remain, but no row of the first pass may still differ.
      const rowId = ({ table, image }: Delta<sql.MysqlTable>): string => table.id + image;
      const firstPassRows = new Set(passes[0]!.map(rowId));
      const stuck = this.ledger.deltas.find((delta) => firstPassRows.has(rowId(delta)));
      if (stuck) throw new Error(`${stuck.table.id} differs after it was restored`);
      await this.#query('COMMIT');
    } catch (error) {
      // The rollback changes these rows back, so the mirror must read them again.
      markInMirror(passes.flat());
      await this.#query('ROLLBACK');
      throw error;
    }
  }

  /** Empties the log, marks the logged rows in the mirror, and refreshes the mirror. */
  async #drainLog(lockClause: 'FOR UPDATE' | '' = ''): Promise<void> {
    type Entry = { id: string; source: number; rowKey: string; event: string };
    const entries = await this.#query<Entry>(
      `SELECT CONCAT(id) id, source, rowKey, event FROM _dsp.log ${lockClause}`,
    );
    for (const { source: tableIndex, rowKey, event } of entries) {
      const table = this.tables[tableIndex]!;
      this.#mirror.mark(table, rowKey);
      // The triggers log `MOVE` for an update of a column that a cascading foreign key refers to.
      if (event === 'MOVE') this.#mirror.markDescendantTables(table);
      // An insert may replace a row that a cascade has removed, with its children.
      else if (event !== 'UPDATE') this.#mirror.markDescendants(table, rowKey);
    }
    await this.#inBatches(sql.removeFromLog(entries.map(({ id }) => id)));
    await this.#mirror.refresh(this.#query);
  }

  /**
   * Handles the changes that the log misses: it throws if the schema has changed, and marks the
   * tables that the mirror must read again as a whole. DDL and TRUNCATE fire no triggers, so the
   * server's statement counters reveal them.
   */
  async #handleUnloggedChanges(): Promise<void> {
    const counters = await this.#readDdlCounters();
    const changedCounters = [...counters.difference(this.#ddlCounters)];
    if (changedCounters.length > 0) {
      await sql.guardTriggers(this.#query);
      requireSameSchema(this.#schema, await this.#queryLines(sql.schema));
    }
    this.#ddlCounters = counters;
    const mayHaveChangedRows = changedCounters.some((line) => /truncate|alter_table/.test(line));
    for (const table of this.tables) {
      // Without rollback, a write may remain although its log entry is gone.
      const lacksRollback = table.columns[0]!.engine !== 'InnoDB';
      if (mayHaveChangedRows || lacksRollback) this.#mirror.mark(table, sql.allRows);
    }
  }

  #readDdlCounters(): Promise<Set<string>> {
    return this.#queryLines(
      "SHOW GLOBAL STATUS WHERE Variable_name RLIKE '^Com_(truncate|alter|create|drop|rename)'",
    );
  }

  /** Retries `work` after a conflict. After a lock timeout, it first kills the old `blockers`. */
  async #retry(work: () => Promise<unknown>, blockerCondition: string, attempt = 1): Promise<void> {
    try {
      await work();
    } catch (error) {
      const { errno } = error as { errno: number };
      if (!Object.values(retriedErrors).includes(errno) || attempt === attemptsMax) throw error;
      if (errno === retriedErrors.lockTimeout) await this.#killOldTransactions(blockerCondition);
      await this.#retry(work, blockerCondition, attempt + 1);
    }
  }

  /** Kills the sessions whose transactions are older than a second and meet the SQL condition. */
  async #killOldTransactions(condition: string): Promise<void> {
    const selectSessions = `SELECT trx_mysql_thread_id FROM information_schema.INNODB_TRX WHERE ${condition}
        AND trx_state = 'RUNNING' AND trx_started < CONVERT_TZ(NOW(), '+00:00', 'SYSTEM') - INTERVAL 1 SECOND`;
    for (const id of await this.#queryLines(selectSessions))
      // The session may have ended in the meantime.
      await this.#query(`KILL ${id}`).catch(() => {});
  }

  async #inBatches(statements: readonly string[]): Promise<void> {
    for (let i = 0; i < statements.length; i += statementsPerBatch)
      await this.#query(statements.slice(i, i + statementsPerBatch).join(';'));
  }

  /** Returns each row of a query as one line, with tabs between its values. */
  async #queryLines(text: string): Promise<Set<string>> {
    return new Set((await this.#query<object>(text)).map((row) => Object.values(row).join('\t')));
  }
}

const statementsFor = (
  rows: readonly Delta<sql.MysqlTable>[],
  write: (table: sql.MysqlTable, images: readonly string[]) => string[],
): string[] =>
  [...Map.groupBy(rows, ({ table }) => table)].flatMap(([table, deltas]) =>
    write(
      table,
      deltas.map(({ image }) => image),
    ),
  );
