/** Which trial of a subject comes first. */
import { expect, test } from 'vitest';
import type { Disturbance, Observation, RowChange } from '../../core/model/explore.ts';
import type { SurveyedRequest } from './survey.ts';
import { leaderOf, TrialQueue } from './trial-queue.ts';

const shape = { key: ['id'], times: [], generated: [], references: {} };
const schema = {
  tables: { users: shape, sessions: shape, orders: shape, tokens: shape },
  ignore: [],
};

const changed = (table: string, column: string): RowChange => ({
  table,
  before: { id: 1, [column]: 0 },
  after: { id: 1, [column]: 1 },
});

function requestOf(rows: RowChange[], ...statements: string[]): SurveyedRequest {
  const observed: Observation = {
    replies: [{ outcome: 'accepted', status: '200' }],
    rows,
    reads: {},
    broken: {},
    statements: statements.map((text, at) => ({
      protocol: 'postgresql',
      from: 'api',
      to: 'db',
      connection: 1,
      arrivedNs: at,
      text,
      parameters: [],
      id: text,
      actor: 0,
      isInTransaction: statements.slice(0, at).includes('BEGIN'),
      possibleErrors: [],
    })),
  };
  const effects = { isRead: false, changesRows: true, writes: true, isOpenEnded: false };
  const path = { id: 'a', action: 'a', after: [], index: 0, line: 'POST /' };
  return { ...path, ...effects, observed, quietMs: 0, unreadLinks: [], crashes: [] };
}

function firstTrialOf(...requests: SurveyedRequest[]): Disturbance | undefined {
  const subject = { id: '', requests, isDuplicate: false };
  return new TrialQueue(subject, schema, { preemptions: 1 }, ['api']).peek('first');
}

const session = ['SELECT * FROM sessions', 'UPDATE sessions SET hits = 1'];
const hit = changed('sessions', 'hits');
const read = 'SELECT * FROM users';
const rename = 'UPDATE users SET name = 1';
const order = 'UPDATE orders SET paid = 1';

test('a pair stops the request that writes back the column of the other', () => {
  const save = 'UPDATE users SET name = 0, age = 1';
  const careful = requestOf([hit, changed('users', 'name')], ...session, read, rename);
  const saving = requestOf([hit, changed('users', 'age')], ...session, read, save);
  expect(firstTrialOf(careful, saving)).toEqual({ kind: 'race', first: 1, switches: [save] });
  expect(firstTrialOf(saving, careful)).toEqual({ kind: 'race', first: 0, switches: [save] });
});

test('an overwrite comes before an increment', () => {
  const increment = 'UPDATE users SET visits = visits + 1';
  const rows = [changed('users', 'visits'), changed('users', 'name')];
  const request = requestOf(rows, read, increment, rename);
  expect(firstTrialOf(request, request)).toMatchObject({ switches: [rename] });
});

test('a recount is held with its lock, and the stamp of a token does not distract', () => {
  const stamp = {
    table: 'tokens',
    before: { used: 1_800_000_000 },
    after: { used: 1_800_000_001 },
  };
  const request = requestOf(
    [stamp, changed('users', 'n'), { table: 'orders', after: { id: 1 } }],
    'SELECT * FROM tokens',
    'UPDATE tokens SET used = 1800000001',
    read,
    'BEGIN',
    'INSERT INTO orders VALUES (1)',
    'UPDATE users SET n = (SELECT count(*) FROM orders)',
    'COMMIT',
  );
  expect(firstTrialOf(request, request)).toMatchObject({ switches: ['COMMIT'] });
});

test('a request with one commit loses its reply, and not that of its session', () => {
  const request = requestOf([hit, changed('users', 'name')], ...session, 'BEGIN', rename, 'COMMIT');
  expect(firstTrialOf(request)).toEqual({ kind: 'lost-reply', statement: 'COMMIT' });
});

test('a request with two commits fails between them, without a kill', () => {
  const request = requestOf([changed('users', 'name'), changed('orders', 'paid')], rename, order);
  expect(firstTrialOf(request)).toEqual({ kind: 'cut', statement: order });
});

test('a first pass stops each of two handlers that write back, and no other', () => {
  const save = 'UPDATE users SET name = 1, age = 1';
  const leadersWith = (update: string): number[] => {
    const requests = [
      requestOf([changed('users', 'age')], read, save),
      { ...requestOf([changed('users', 'name')], read, update), action: 'b' },
    ];
    const subject = { id: '', requests, isDuplicate: false };
    const queue = new TrialQueue(subject, schema, { preemptions: 1, depth: 'first' });
    return queue.dueIn('rest').map(leaderOf);
  };
  expect(leadersWith(save)).toEqual([0, 1]);
  expect(leadersWith(rename)).toEqual([0]);
});

test.each([
  [1, ['UPDATE orders SET paid = NOT paid WHERE id = 1']],
  [1, ['UPDATE orders SET paid = paid + 1']],
  [0, [order]],
  [0, ['BEGIN', 'UPDATE orders SET paid = paid + 1', 'COMMIT']],
])('a first pass adds %i orderly closes for %j', (count, statements) => {
  const requests = [requestOf([changed('orders', 'paid')], ...statements)];
  const subject = { id: '', requests, isDuplicate: false };
  const due = new TrialQueue(subject, schema, { preemptions: 1, depth: 'first' }).dueIn('rest');
  expect(due).toHaveLength(1 + count);
  expect(due.filter((each) => 'isOrderly' in each)).toHaveLength(count);
});
