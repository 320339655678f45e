import { expect, test } from 'vitest';
import type { Statement } from '../../../core/findings/statements.ts';
import { interleavingOf } from './interleaving.ts';
import { haveRaced } from './race.ts';
import { workerSentence } from './worker-story.ts';

const ms = 1e6;
const statement = (action: number, atMs: number, text: string, more: Partial<Statement> = {}) => ({
  action,
  from: 'api',
  to: 'db',
  connection: action,
  text,
  parameters: [],
  arrivedNs: atMs * ms,
  endedNs: atMs * ms,
  result: text,
  ...more,
});
const tableOf = (all: readonly Statement[], neighbours: readonly number[] = []) =>
  interleavingOf([1], neighbours, all, [], (id) => `pay ${id}`);

test('the holder of a lock gets a column, and the waiter goes on after its COMMIT', () => {
  const waitedFor = { connection: 2, until: 'COMMIT' };
  const table = tableOf([
    statement(2, 0, 'UPDATE a', { result: 'UPDATE 1' }),
    statement(1, 1, 'UPDATE a', {
      result: 'UPDATE 1',
      parameters: ['7'],
      endedNs: 5 * ms,
      waitedFor,
    }),
    statement(3, 2, 'SELECT 1'),
    statement(2, 5, 'COMMIT', { isReplyLost: true, heldNs: 3 * ms }),
  ]);
  expect(table?.columns).toEqual(['pay 1', 'pay 2']);
  expect(table?.rows).toMatchObject([
    { column: 1, text: 'UPDATE a', result: 'UPDATE 1' },
    { column: 0, parameters: '$1 = 7', note: 'waits for pay 2 (connection 2)' },
    {
      column: 1,
      result: 'OK',
      trouble: 'api never got this reply',
      note: expect.stringContaining('held back'),
    },
    {
      column: 0,
      text: 'UPDATE …',
      result: 'UPDATE 1',
      note: expect.stringContaining("other's COMMIT"),
    },
  ]);
});

test('there are at most three columns, and a long table keeps both of its ends', () => {
  const all = Array.from({ length: 200 }, (_, i) => statement(1 + (i % 4), i, `SELECT ${i}`));
  const { columns, rows } = tableOf(all, [2, 3, 4])!;
  expect(columns).toEqual(['pay 1', 'pay 2', 'pay 3']);
  expect([0, 30, 60].map((at) => rows[at]!.text)).toEqual([
    'SELECT 0',
    '90 more statements',
    'SELECT 198',
  ]);
});

test('an action without statements has no table, whatever its neighbours did', () => {
  expect(tableOf([statement(2, 0, 'SELECT 1')], [2])).toBeUndefined();
});

test('two actions have raced if each read before the other committed', () => {
  const readingAt = (atMs: number) => [
    statement(1, 0, 'SELECT a'),
    statement(1, 4, 'COMMIT'),
    statement(2, atMs, 'SELECT a'),
    statement(2, 9, 'COMMIT'),
  ];
  expect([3, 5].map((at) => haveRaced(1, 2, readingAt(at)))).toEqual([true, false]);
});

test("a worker's write is named if it has changed a row twice with the same values", () => {
  const write = { mentions: 7, from: 'worker', parameters: ['7'], result: 'INSERT 1' };
  const first = statement(1, 0, 'INSERT INTO t', { ...write, isReplyLost: true });
  const after = (more: Partial<Statement>) =>
    workerSentence(7, [first, statement(1, 30, 'INSERT INTO t', { ...write, ...more })]);
  expect(after({})).toBe(
    'worker ran INSERT INTO t with the value 7 and never got the reply; 30 ms later worker ran it again.',
  );
  expect([after({ result: 'INSERT 0' }), after({ parameters: ['7', '8'] })]).toEqual([
    undefined,
    undefined,
  ]);
});
