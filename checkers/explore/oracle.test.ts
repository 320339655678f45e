import { describe, expect, test } from 'vitest';
import type { Observation } from '../../src/core/model/explore.ts';
import { Oracle } from './oracle.ts';
import {
  inserted,
  type Opening,
  opening,
  pair,
  seen,
  single,
  trialOf,
  updated,
} from './trials.fixture.ts';

const oracleOf = ({ subject, references }: Opening) => new Oracle(subject, references);
const keyOf = (opened: Opening, observed: Observation) =>
  oracleOf(opened).judge(trialOf(observed))?.key;
const ok = [200, 200];
const credit = (times: number) => [updated('balance', 0, 5 * times)];

describe('masks', () => {
  test('a row under the wrong parent shows, and the order of inserts does not', () => {
    const rowsOf = (order: number[], shift = 0) =>
      order.flatMap((actor) => {
        const parent = inserted('orders', { actor });
        return [parent, inserted('lines', { parent: parent.after.id, item: (actor + shift) % 2 })];
      });
    expect(keyOf(pair(rowsOf), seen(ok, rowsOf([1, 0]).toReversed()))).toBeUndefined();
    expect(keyOf(pair(rowsOf), seen(ok, rowsOf([0, 1], 1)))).toBe('warning not-serializable a+b');
  });

  test.each([
    ['at 2026-01-02T03:04:05Z', 'at 2026-01-02T03:04:06.5Z'],
    [1_790_000_000, 1_790_000_001],
    ['{"exp":1790000000000}', '{"exp":1790000001000}'],
  ])('hides the time %s that both references share, but not a null', (shared, later) => {
    const opened = single(() => [inserted('orders', { stamp: shared })]);
    expect(keyOf(opened, seen([200], [inserted('orders', { stamp: later })]))).toBeUndefined();
    expect(keyOf(opened, seen([200], [inserted('orders', { stamp: null })]))).toMatch(/^warning/);
  });

  test('hides a signed value that both references share', () => {
    const rowsOf = (token: string) => [inserted('orders', { token })];
    expect(
      keyOf(
        single(() => rowsOf('e30:1a')),
        seen([200], rowsOf('e30:1b')),
      ),
    ).toBeUndefined();
  });

  test('a large balance is not a time', () => {
    const rowsOf = ({ length }: number[]) => [updated('balance', 2e9, 2e9 + length)];
    expect(keyOf(pair(rowsOf), seen(ok, rowsOf([0])))).toBe('violation lost-update users.balance');
  });

  test('masked JSON keeps its number of entries', () => {
    let id = 10;
    const rowsOf = (order: number[]) => [
      updated('notes', {}, Object.fromEntries(order.map(() => [++id, { id }]))),
    ];
    expect(keyOf(pair(rowsOf), seen(ok, rowsOf([0, 1])))).toBeUndefined();
    expect(keyOf(pair(rowsOf), seen(ok, rowsOf([0])))).toBe('violation lost-update users.notes');
  });

  test('a quantity that drifts is unstable, unless it is ignored', () => {
    let cached = 0;
    const rowsOf = () => credit(++cached);
    expect(oracleOf(single(rowsOf)).instability).toContain("ignore: ['users.balance']");
    expect(oracleOf(single(rowsOf, { ignore: ['users.balance'] })).instability).toBeUndefined();
  });
});

describe('races', () => {
  test.each([
    ['likes', 'violation lost-update'],
    ['lockVersion', 'warning incidental-change'],
    ['login_count', 'warning incidental-change'],
  ])('a lost increment of %s is a %s', (column, expected) => {
    const rowsOf = ({ length }: number[]) => [updated(column, 0, length)];
    expect(keyOf(pair(rowsOf), seen(ok, rowsOf([0])))).toBe(`${expected} users.${column}`);
    expect(keyOf(pair(rowsOf), seen([200, 409], rowsOf([0])))).toBeUndefined();
    expect(keyOf(pair(rowsOf), seen([200, 500], rowsOf([0])))).toBe('warning race-error b');
  });

  test('a PATCH that overwrites another field is a warning', () => {
    const rowsOf = (order: number[]) =>
      order.map((actor) => updated(actor ? 'price' : 'age', 1, 2));
    expect(keyOf(pair(rowsOf, {}, 'PATCH'), seen(ok, rowsOf([0])))).toMatch(/^warning lost-update/);
  });

  test('finds a lost update in a new row, and a lost row', () => {
    const upsert = ({ length }: number[]) => [inserted('lines', { quantity: length })];
    expect(keyOf(pair(upsert), seen(ok, upsert([0])))).toBe('violation lost-update lines.quantity');
    const append = (order: number[]) => order.map((actor) => inserted('lines', { actor }));
    expect(keyOf(pair(append), seen(ok, append([0])))).toBe('violation lost-write lines');
    expect(keyOf(pair(append), seen([200, 409], append([0, 1])))).toMatch(/^warning loser-left/);
  });

  test.each([
    [{ table: 'users', before: { id: 1 } }, undefined],
    [updated('archived', false, true), 'warning both-accepted users.archived'],
    [updated('balance', 5, 0), 'violation both-accepted users.balance'],
  ])('two successes with the single effect %j give %s', (row, expected) => {
    const run =
      (...statuses: number[]) =>
      () =>
        seen(statuses, [row]);
    const opened = opening([run(200, 0), run(0, 200)], [run(200, 409), run(409, 200)]);
    expect(keyOf(opened, run(200, 200)())).toBe(expected);
    const withTimer = seen(ok, [row, inserted('reports')]);
    expect(keyOf(opened, withTimer)).toBe(expected ?? 'warning not-serializable a+b');
  });

  test('shows long values where they differ', () => {
    const rowsOf = ({ length }: number[]) => [updated('text', '', 'x'.repeat(500) + length)];
    const { effect } = oracleOf(pair(rowsOf)).judge(trialOf(seen(ok, rowsOf([0]))))!;
    expect(effect).toMatch(/is …x+1" instead of …x+2"$/);
  });
});

describe('failures', () => {
  test('an error allows all or nothing, but not twice', () => {
    expect(keyOf(single(credit), seen([500]))).toBeUndefined();
    expect(keyOf(single(credit), seen([500], credit(1)))).toBeUndefined();
    expect(keyOf(single(credit), seen([500], credit(2)))).toMatch(/^violation applied-twice/);
  });

  test('a second row is not a violation if it only records an attempt', () => {
    const judge = (table: string, state: string) => {
      const paid = () => [inserted(table, { state: 'paid' })];
      return keyOf(single(paid), seen([200], [inserted(table, { state }), ...paid()]));
    };
    expect(judge('orders', 'paid')).toBe('violation applied-twice orders');
    expect(judge('orders', 'failed')).toMatch(/^warning/);
    expect(judge('audit_log', 'paid')).toMatch(/^warning/);
  });

  test('a missing effect is not a violation while it may still come', () => {
    expect(keyOf(single(credit), seen([200]))).toMatch(/^violation acknowledged-but-lost/);
    expect(keyOf(single(credit, { isOpenEnded: true }), seen([200]))).toMatch(/^warning/);
    expect(keyOf(single(credit), seen([200], [], { isUnsettled: true }))).toMatch(/^warning/);
    expect(keyOf(single(credit), seen([200], [inserted('outbox')]))).toMatch(/^warning/);
  });

  test('an assertion counts unless the response is an error', () => {
    const judge = (outcome: 'accepted' | 'failed') =>
      keyOf(
        single(credit),
        seen([], credit(1), { replies: [{ outcome, status: '200', assertion: 'no' }] }),
      );
    expect(judge('accepted')).toBe('violation assertion a (failure)');
    expect(judge('failed')).toBeUndefined();
  });
});

describe('reads and checks', () => {
  const before = (...list: number[]) => seen([0], [], { reads: { list } });
  const after = (...list: number[]) => seen([200], credit(1), { reads: { list } });

  test('a stale read is a violation, unless it differs without any request', () => {
    const runs = [() => after(1, 2)];
    const opened = opening(runs, runs, { nothing: [before(1), before(1)] });
    expect(keyOf(opened, after(2, 1))).toBeUndefined();
    expect(keyOf(opened, after(1))).toBe('violation stale-read list');
    const drifting = opening(runs, runs, { nothing: [before(1), before(2)] });
    expect(keyOf(drifting, after(1))).toBeUndefined();
    expect(oracleOf(drifting).leftOut.reads).toEqual(['list']);
  });

  test('a check may fail when one request is sent twice, but not when it is sent once', () => {
    const holds = () => seen([200], credit(1));
    const fails = () => seen([200], credit(1), { broken: { sum: 'wrong' } });
    expect(oracleOf(opening([holds], [fails])).serialViolation).toBeUndefined();
    expect(keyOf(opening([holds], [fails]), fails())).toMatch(/^violation broken-check/);
    expect(oracleOf(opening([fails], [fails])).serialViolation?.title).toBe('sum');
    expect(keyOf(opening([fails], [fails]), fails())).toBeUndefined();
  });
});

test('a table of tasks is bookkeeping only beside another change', () => {
  const tasks = (count: number) =>
    Array.from({ length: count }, () => ({ table: 'tasks', after: { title: 'a' } }));
  expect(keyOf(single(tasks), seen([200], tasks(2)))).toBe('violation applied-twice tasks');
  const opened = single((times) => [...credit(times), ...tasks(times)]);
  expect(keyOf(opened, seen([200], [...credit(1), ...tasks(2)]))).toMatch(/^warning/);
});
