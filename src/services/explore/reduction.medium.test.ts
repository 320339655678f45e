/** The reduced plan against the full one, and the conflicts on which the reduction rests. */
import { describe, expect, test } from 'vitest';
import type { RowChange, Statement } from '../../core/model/explore.ts';
import { Conflicts } from './conflicts.ts';
import type { Query } from './in-memory/cluster.fixture.ts';
import { exploreInMemory } from './in-memory/exploration.fixture.ts';
import {
  addTen,
  inTransaction,
  readThenWrite,
  selectBalance,
} from './in-memory/wallets.fixture.ts';

type Handler = (query: Query, id: number) => Promise<number | void>;

async function readOthers(query: Query, id: number): Promise<void> {
  for (const offset of [100, 200, 300]) await query(selectBalance(id + offset));
}

/** Each has the subject to explore, and the types of its findings. */
const services: [name: string, only: string, types: string[], deposit: Handler][] = [
  [
    'a lost update among reads of other rows',
    'deposit+deposit',
    ['lost-update'],
    async (query, id) => {
      const balance = await query(selectBalance(id));
      await readOthers(query, id);
      await query(`UPDATE wallets SET balance = ${balance + 10} WHERE id = ${id}`);
    },
  ],
  [
    'a check that comes before the lock',
    'deposit+deposit',
    ['both-accepted'],
    async (query, id) => {
      if ((await query(selectBalance(id))) > 0) return 409;
      return inTransaction(query, async () => {
        for (const offset of [0, 100, 200]) await query(addTen(id + offset));
      });
    },
  ],
  [
    'an update behind a lock',
    'deposit+deposit',
    [],
    (query, id) =>
      inTransaction(query, async () => {
        await query(`${selectBalance(id)} FOR UPDATE`);
        for (const offset of [0, 100]) await readThenWrite(query, id + offset);
      }),
  ],
  [
    'a lost update after the lock is released',
    'deposit+deposit',
    ['lost-update'],
    async (query, id) => {
      await inTransaction(query, async () => {
        for (const offset of [100, 200]) await query(addTen(id + offset));
      });
      await readThenWrite(query, id);
    },
  ],
  [
    'a swallowed failure of reads in a transaction',
    'deposit',
    ['acknowledged-but-lost'],
    (query, id) =>
      inTransaction(query, async () => {
        await query(addTen(id));
        await readOthers(query, id).catch(() => {});
      }),
  ],
];

test.each(services)('fewer trials find the same: %s', async (_, only, types, deposit) => {
  const reduced = await exploreInMemory({ actions: { deposit } }, { only: [only] });
  const all = await exploreInMemory({ actions: { deposit } }, { only: [only], depth: 'all' });
  expect([reduced.types, reduced.found]).toEqual([types, all.found]);
  expect(reduced.ended.coverage[0]!.tried).toBeLessThan(all.ended.coverage[0]!.tried);
  expect(reduced.ended.limits!.join()).toContain('(--depth all)');
  expect(all.ended.limits!.join()).not.toContain('--depth');
});

describe('conflicts', () => {
  const shape = { key: ['id'], times: [], generated: ['id'], references: {} };
  const schema = { tables: { users: shape, log: shape, totals: shape }, ignore: [] };
  const renamed = { table: 'users', before: { id: 1, name: 'a' }, after: { id: 1, name: 'b' } };
  const rename = "UPDATE users SET name = 'b' WHERE id = 1";
  const log = "INSERT INTO log (line) VALUES ('x')";

  const statementOf = (text: string, more: Partial<Statement> = {}): Statement => ({
    protocol: 'postgresql',
    from: 'api',
    to: 'db',
    connection: 1,
    arrivedNs: 0,
    text,
    parameters: ['1', '2'],
    id: text,
    isInTransaction: false,
    possibleErrors: [],
    ...more,
  });
  const conflicts = (own: Statement, others: string[], rows: RowChange[] = [renamed]): boolean =>
    new Conflicts(
      others.map((text) => statementOf(text)),
      [own],
      schema,
      rows,
    ).affects(own);

  test.each([
    ['SELECT * FROM users WHERE id = $1', true],
    ["SELECT * FROM users WHERE id = '1'", true],
    ['SELECT * FROM users WHERE id = $2', false],
    ['SELECT * FROM users u WHERE (u."id" = 2) AND u.deleted_at IS NULL LIMIT 1', false],
    ['SELECT * FROM users WHERE id = 2 OR age = 3', true],
    ['SELECT * FROM users WHERE NOT id = 2', true],
    ['SELECT * FROM users WHERE id = 2 - 1', true],
    ['SELECT * FROM users WHERE team_id = 2', true],
    ['SELECT a.* FROM users a, users b WHERE b.id = 2', true],
    ['SELECT age FROM users', false],
    ["SELECT age FROM users WHERE name = 'a'", true],
    ['SELECT age FROM users FOR UPDATE', true],
    ['UPDATE users SET age = 1 WHERE id = 1', true],
    ['UPDATE users SET age = 1 WHERE id = 2', false],
  ])('%s and a rename of user 1: %s', (text, expected) => {
    expect(conflicts(statementOf(text), [rename])).toBe(expected);
  });

  test('a plain read conflicts with a write only once that is committed', () => {
    const read = ['SELECT * FROM users'];
    expect(conflicts(statementOf(rename, { isInTransaction: true }), read)).toBe(false);
    expect(conflicts(statementOf(rename), read)).toBe(true);
  });

  test('inserts conflict only if their table is read', () => {
    expect(conflicts(statementOf(log), [log], [])).toBe(false);
    const inserting = statementOf(log, { isInTransaction: true });
    expect(conflicts(inserting, ['SELECT count(*) FROM log', log], [])).toBe(true);
  });

  test('a table that a trigger writes conflicts', () => {
    const read = statementOf('SELECT n FROM totals');
    expect(conflicts(read, [rename])).toBe(false);
    expect(conflicts(read, [rename], [renamed, { ...renamed, table: 'totals' }])).toBe(true);
  });
});
