/** Helpers and test cases that the tests of PostgreSQL, MariaDB and Redis share. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scaled } from '../../../../test/support/size.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import type { State } from '../seams.ts';
import { Bookmarks } from './bookmarks.ts';
import { openState } from './state.ts';

export const db = 'db' as NodeId;

export interface Session {
  (text: string): Promise<Record<string, unknown>[]>;
  readonly id: number;
}

export interface Opened extends AsyncDisposable {
  readonly state: State;
  readonly url: string;
  /** A session that was connected before the state was opened. */
  readonly sql: Session;
  readonly connect: () => Promise<Session>;
}

export const accounts = `CREATE TABLE accounts (id int PRIMARY KEY, n int);
  INSERT INTO accounts VALUES (1, 0), (2, 0)`;

/** In `writes`, `#a` and `#b` stand for small numbers. A write may fail, but must succeed once. */
export async function expectRestores(
  { state, sql }: { state: State; sql: (text: string) => Promise<unknown> },
  writes: readonly string[],
  dump: () => Promise<unknown>,
): Promise<void> {
  const first = await dump();
  for (const write of writes) {
    await sql(write.replaceAll('#a', '1').replaceAll('#b', '5'));
    await state.reset();
    expect(await dump(), write).toEqual(first);
  }
  const small = fc.integer({ min: 0, max: 5 }).map(String);
  const write = fc
    .tuple(fc.constantFrom(...writes), small, small)
    .map(([text, a, b]) => text.replaceAll('#a', a).replaceAll('#b', b));
  const step = fc.tuple(
    fc.array(write),
    fc.constantFrom('changes', 'checkpoint', 'reset', 'rollBack'),
  );
  const property = fc.property(fc.array(step), async (steps) => {
    const dumps = [first];
    for (const [texts, call] of steps) {
      for (const text of texts) await sql(text).catch(() => sql('ROLLBACK'));
      if (call === 'rollBack' && dumps.length === 1) continue;
      await state[call]();
      if (call === 'changes') continue;
      if (call === 'checkpoint') dumps.push(await dump());
      else expect(await dump()).toEqual(dumps.at(-1));
      if (call === 'rollBack') dumps.pop();
      else expect(await state.changes()).toEqual([]);
    }
    for (const _ of dumps.slice(1)) await state.rollBack();
    await state.reset();
    expect(await dump()).toEqual(first);
  });
  // After a failure the data is wrong, so shrinking would mislead.
  await fc.assert(property, { numRuns: scaled(30), endOnFailure: true });

  const run = (text: string): Promise<unknown> => sql(text).catch(() => sql('ROLLBACK'));
  await expectBookmarks(state, write, run, dump);
}

/** Goes to the bookmarks of random writes in any order, with more writes at each. */
async function expectBookmarks(
  state: State,
  write: fc.Arbitrary<string>,
  run: (text: string) => Promise<unknown>,
  dump: () => Promise<unknown>,
): Promise<void> {
  const writes = fc.array(write, { maxLength: 3 });
  const periods = fc.array(fc.tuple(writes, fc.boolean()), { minLength: 1, maxLength: 5 });
  const visits = fc.array(fc.tuple(fc.nat(), writes), { maxLength: 5 });
  const property = fc.property(periods, visits, async (earlier, later) => {
    const bookmarks = new Bookmarks(state);
    const dumps = new Map([[await bookmarks.add(), await dump()]]);
    for (const [statements, isKept] of earlier) {
      for (const text of statements) await run(text);
      const bookmark = await bookmarks.add();
      if (isKept) dumps.set(bookmark, await dump());
    }
    const kept = [...dumps.keys()];
    bookmarks.keepOnly(new Set(kept));
    for (const [choice, statements] of [...later, [0, []] as const]) {
      const target = kept[choice % kept.length]!;
      await bookmarks.goTo(target);
      expect(await dump()).toEqual(dumps.get(target));
      await state.checkpoint();
      for (const text of statements) await run(text);
    }
  });
  await fc.assert(property, { numRuns: scaled(30), endOnFailure: true });
}

export function testSqlState(open: (schema: string) => Promise<Opened>): void {
  const balances = async (sql: Session) =>
    (await sql('SELECT n FROM accounts ORDER BY id')).map(({ n }) => n);

  test('reports the net change of committed rows, with exact numbers', async () => {
    await using opened = await open(
      `${accounts}; CREATE TABLE prices (big bigint, exact decimal(40, 20), doc json)`,
    );
    await opened.sql(`BEGIN; DELETE FROM accounts; ROLLBACK;
      UPDATE accounts SET n = 5; UPDATE accounts SET n = 0 WHERE id = 2;
      INSERT INTO prices VALUES (9007199254740993, 0.10000000000000000001, NULL), (7, 10.5, '{"a": [1]}')`);
    expect(new Set(await opened.state.changes())).toEqual(
      new Set([
        { table: 'accounts', before: { id: 1, n: 0 }, after: { id: 1, n: 5 } },
        {
          table: 'prices',
          after: { big: '9007199254740993', exact: '0.10000000000000000001', doc: null },
        },
        { table: 'prices', after: { big: 7, exact: 10.5, doc: { a: [1] } } },
      ]),
    );
  });

  test('restores large changes, also to an earlier checkpoint', async () => {
    await using opened = await open(`CREATE TABLE items (id int PRIMARY KEY, n int, note text);
      CREATE TABLE notes (n int, note text); ${accounts}`);
    const { state, sql } = opened;
    const dump = async () => [
      await sql('SELECT * FROM items ORDER BY id'),
      await sql('SELECT * FROM notes ORDER BY n'),
    ];
    const rows = Array.from({ length: 600 }, (_, id) => `(${id}, ${id % 300}, 'é "a", {b}\n''')`);
    await sql(
      `INSERT INTO items VALUES ${rows.join()}; INSERT INTO notes SELECT n, note FROM items`,
    );
    const filled = await dump();
    await state.checkpoint();
    for (const write of ['UPDATE # SET n = n + 1000', 'DELETE FROM # WHERE n > 0']) {
      await sql(`${write.replace('#', 'items')}; ${write.replace('#', 'notes')}`);
      await sql('UPDATE accounts SET n = 1');
      expect((await state.changes()).length).toBeGreaterThan(1000);
      await state.reset();
      expect([await dump(), await balances(sql), await state.changes()]).toEqual([
        filled,
        [0, 0],
        [],
      ]);
    }
    await state.rollBack();
    expect(await state.changes()).toHaveLength(1200);
    await state.reset();
    expect(await dump()).toEqual([[], []]);
  });

  test('describes tables, and qualifies only namesakes', async () => {
    await using opened = await open(`${accounts}; CREATE SCHEMA a; CREATE SCHEMA b;
      CREATE TABLE a.t (id int PRIMARY KEY);
      CREATE TABLE b.t (id serial PRIMARY KEY, at timestamp, up int, FOREIGN KEY (up) REFERENCES a.t (id))`);
    expect(Object.keys(opened.state.tables).toSorted()).toEqual(['a.t', 'accounts', 'b.t']);
    expect(opened.state.tables['b.t']).toEqual({
      key: ['id'],
      times: ['at'],
      generated: ['id'],
      references: { up: 'a.t' },
    });
  });

  test.each([
    'CREATE TABLE more (n int)',
    'ALTER TABLE accounts ADD m int',
    'DROP TABLE accounts',
    'CREATE INDEX i ON accounts (n)',
    'CREATE DATABASE a',
  ])('refuses to continue after %s', async (ddl) => {
    await using opened = await open(accounts);
    await opened.sql(ddl);
    await expect(opened.state.changes()).rejects.toMatchObject({ type: 'schema-changed' });
    await expect(opened.state.reset()).rejects.toMatchObject({ type: 'schema-changed' });
  });

  test('accepts DDL that leaves the schema as it is', async () => {
    await using opened = await open(accounts);
    await opened.sql(
      'CREATE TABLE IF NOT EXISTS accounts (id int); CREATE TEMPORARY TABLE t (n int)',
    );
    expect(await opened.state.changes()).toEqual([]);
  });

  test('sees who waits for a lock, but not after a deadlock has ended', async () => {
    await using opened = await open(accounts);
    const { state, sql } = opened;
    const other = await opened.connect();
    await sql('BEGIN; UPDATE accounts SET n = 1 WHERE id = 1');
    await other('BEGIN; UPDATE accounts SET n = 2 WHERE id = 2');
    const waiting = other('UPDATE accounts SET n = 2 WHERE id = 1');
    await expect.poll(() => state.isBlocked(db, other.id), { timeout: 60_000 }).toBe(true);
    expect(await state.isBlocked(db, sql.id)).toBe(false);
    const ends = await Promise.allSettled([waiting, sql('UPDATE accounts SET n = 1 WHERE id = 2')]);
    expect(ends.map(({ status }) => status).toSorted()).toEqual(['fulfilled', 'rejected']);
    expect(await state.isBlocked(db, other.id)).toBe(false);
  });

  test('pauses one session inside its statement, and no other', async () => {
    await using opened = await open(accounts);
    const { state, sql } = opened;
    const other = await opened.connect();
    await state.setPaused!(db, other.id, true);
    const paused = other('UPDATE accounts SET n = 1 WHERE id = 1');
    await expect.poll(() => state.isBlocked(db, other.id), { timeout: 60_000 }).toBe(true);
    await sql('UPDATE accounts SET n = 2 WHERE id = 2');
    expect(await balances(sql)).toEqual([0, 2]);
    await state.setPaused!(db, other.id, false);
    await paused;
    expect(await balances(sql)).toEqual([1, 2]);
  });

  test('can be opened again after the schema has changed', async () => {
    await using opened = await open(accounts);
    await opened.sql('CREATE TABLE a_new (n int); UPDATE accounts SET n = 1');
    await opened.state[Symbol.asyncDispose]();
    await using state = await openState([{ node: db, url: opened.url }]);
    await opened.sql('INSERT INTO a_new VALUES (1); UPDATE accounts SET n = 2');
    expect(await state.changes()).toHaveLength(3);
    await state.reset();
    expect(await balances(opened.sql)).toEqual([1, 1]);
  });

  test('a reset ends a leaked lock, but no reader', async () => {
    await using opened = await open(accounts);
    const leaker = await opened.connect();
    const reader = await opened.connect();
    await opened.sql('UPDATE accounts SET n = 1');
    await reader('BEGIN; SELECT * FROM accounts');
    await leaker('BEGIN; SELECT * FROM accounts FOR UPDATE');
    await opened.state.reset();
    await reader('COMMIT');
    expect(await balances(reader)).toEqual([0, 0]);
  });

  test("a reset undoes a poller's transaction wholly or not at all", async () => {
    await using opened = await open(accounts);
    const poller = await opened.connect();
    const stop = new AbortController();
    const polling = (async () => {
      while (!stop.signal.aborted)
        await poller(
          'BEGIN; UPDATE accounts SET n = n + 1 WHERE id = 1; UPDATE accounts SET n = n - 1 WHERE id = 2; COMMIT',
        ).catch(() => poller('ROLLBACK'));
    })();
    for (let i = 0; i < 30; i++) {
      await opened.sql('INSERT INTO accounts VALUES (3, 100)');
      await opened.state.reset();
      expect((await balances(opened.sql)).reduce((a, b) => Number(a) + Number(b))).toBe(0);
    }
    stop.abort();
    await polling;
    await opened.state.reset();
    expect(await balances(poller)).toEqual([0, 0]);
  });
}
