import { expect, test } from 'vitest';
import type { ExploreSettings, Observation, Statement } from '../../core/model/explore.ts';
import { TrialQueue } from './trial-queue.ts';
import { blindSpotsOf } from './blind-spots.ts';
import { selectSubjects, planSubjects } from './subjects.ts';
import type { SurveyedRequest } from './survey.ts';

const shape = { key: ['id'], times: [], generated: [], references: {} };
const orders = { ...shape, references: { customer: 'users' } };
const schema = { tables: { stock: shape, users: shape, notes: shape, orders }, ignore: [] };
const read = 'SELECT n FROM stock';
const write = 'UPDATE stock SET n = 1';

const statementsOf = (actor: number, texts: readonly string[]): Statement[] =>
  texts.map((text, at) => ({
    protocol: 'postgresql',
    from: 'api',
    to: 'db',
    connection: 1,
    arrivedNs: at,
    text,
    parameters: [],
    id: text,
    actor,
    isInTransaction: texts.slice(0, at).includes('BEGIN'),
    possibleErrors: text === write ? ['40P01'] : [],
  }));

const observationOf = (statements: readonly Statement[]): Observation => ({
  replies: [{ outcome: 'accepted', status: '200' }],
  rows: [],
  reads: {},
  broken: {},
  statements,
});

const request = (id: string, ...texts: string[]): SurveyedRequest => ({
  id,
  action: id.split('.')[0]!,
  after: [],
  index: 0,
  line: 'POST /',
  isRead: false,
  observed: observationOf(statementsOf(0, texts)),
  changesRows: true,
  writes: true,
  isOpenEnded: false,
  quietMs: 0,
  unreadLinks: [],
  crashes: [],
});

function trialsOf(requests: readonly SurveyedRequest[], preemptions = 1): string[] {
  const queue = new TrialQueue({ id: '', requests, isDuplicate: true }, schema, { preemptions });
  const raced = observationOf([...statementsOf(0, [read]), ...statementsOf(1, [read, write])]);
  const made: string[] = [];
  for (let next; (next = queue.peek('rest')); queue.markDone(raced))
    made.push(next.kind === 'race' ? next.switches.join(' | ') : `${next.kind} ${next.statement}`);
  expect(queue.coverage).toMatchObject({ tried: made.length, planned: made.length });
  return made;
}

test('switches only at conflicts, and between a check and its write first', () => {
  const insert = 'INSERT INTO notes VALUES (1)';
  const view = 'SELECT * FROM some_view';
  const buy = request('buy', 'BEGIN', read, 'SELECT 1 FROM users', view, insert, write, 'COMMIT');
  expect(trialsOf([buy, buy])).toEqual([write, insert, 'COMMIT', view]);
});

test.each([
  ['SELECT deposit(1, 2)', 1],
  ['INSERT INTO stock SELECT 1 WHERE NOT EXISTS (SELECT FROM stock)', 1],
  ['UPDATE stock SET n = n + 1', 0],
])('the single statement %s has %i races inside it', (text, count) => {
  const buy = request('buy', text);
  expect(trialsOf([buy, buy])).toHaveLength(count);
});

test('a second preemption stops the other request too', () => {
  const buy = request('buy', read, write);
  expect(trialsOf([buy, buy], 2)).toEqual([write, `${write} | ${write}`]);
});

test('fails each statement, and loses only the replies that confirm a change', () => {
  expect(trialsOf([request('buy', "SET timezone = 'UTC'", 'BEGIN', write, 'COMMIT')])).toEqual([
    'lost-reply COMMIT',
    `error ${write}`,
    `cut ${write}`,
    'cut COMMIT',
    // The second time with an orderly close.
    'lost-reply COMMIT',
    'cut BEGIN',
  ]);
});

test('a trial that did not fire is not counted as tried', () => {
  const subject = { id: 'buy', requests: [request('buy', read)], isDuplicate: false };
  const queue = new TrialQueue(subject, schema, { preemptions: 1 });
  queue.markDone(undefined);
  expect(queue.coverage).toMatchObject({ tried: 0, planned: 1 });
});

const all = planSubjects(
  [
    request('buy.1', write),
    request('buy.2', 'INSERT INTO orders VALUES (1)'),
    request('leave', 'DELETE FROM users'),
  ],
  { idempotent: ['leave'], readers: [] },
  schema,
);
const idsWith = (settings: Partial<ExploreSettings>): string[] =>
  selectSubjects(all, { preemptions: 1, ...settings }, false).map(({ id }) => id);

test.each([
  ['buy', ['buy.1', 'buy.2']],
  ['buy+buy', ['buy.1+buy.1', 'buy.2+buy.2']],
  ['leave+buy', ['buy.2+leave']],
  ['leave+duplicate', ['leave+duplicate']],
])('--only %s selects %j', (pattern, ids) => {
  expect(idsWith({ only: [pattern] })).toEqual(ids);
});

test('a pair without a common table is a subject only if it is named', () => {
  const requests = [request('buy', write), request('leave', 'DELETE FROM users')];
  const idsOf = (...only: string[]) =>
    planSubjects(requests, { idempotent: [], readers: [] }, schema, only).map(({ id }) => id);
  expect(idsOf()).not.toContain('buy+leave');
  expect(idsOf('buy+leave')).toContain('buy+leave');
  expect(idsOf('leave+buy')).toContain('buy+leave');
});

test('--only refuses a request that the action does not send', () => {
  expect(() => idsWith({ only: ['buy.3'] })).toThrow('neither a request that writes');
});

test('shards have each subject once', () => {
  const shards = [1, 2, 3].flatMap((index) => idsWith({ shard: { index, count: 3 } }));
  expect(shards.toSorted()).toEqual(idsWith({}).toSorted());
});

test.each([
  ['stock', ['not-compared']],
  ['stock.n', ['not-compared']],
  ['stock.polls', []],
  ['notes', []],
  ['users.stock', []],
])('if a timer changes %s, a write of stock.n has the blind spots %j', (name, types) => {
  expect(blindSpotsOf(request('buy', write), [name], false, schema).map(([type]) => type)).toEqual(
    types,
  );
});
