import { describe, expect, test } from 'vitest';
import type { Observation, RowChange, Statement } from '../../src/core/model/explore.ts';
import { Oracle } from './oracle.ts';
import {
  briefRuling,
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
const keysOf = (opened: Opening, observed: Observation) =>
  oracleOf(opened).judge(trialOf(observed)).map(briefRuling);
const keyOf = (opened: Opening, observed: Observation) => keysOf(opened, observed)[0];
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
    [1_767_323_045, 1_767_323_046],
    ['{"exp":1767323045000}', '{"exp":1767323046000}'],
  ])(
    'in an older recording, hides the time %s that both references share, but not a null',
    (shared, later) => {
      const opened = single(() => [inserted('orders', { stamp: shared })], { isSpaced: false });
      expect(keyOf(opened, seen([200], [inserted('orders', { stamp: later })]))).toBeUndefined();
      expect(keyOf(opened, seen([200], [inserted('orders', { stamp: null })]))).toMatch(/partial/);
    },
  );

  test('a time that both references share is data', () => {
    const rowsOf = ({ length }: number[]) => [
      updated('paid', '2040-01-01T00:00:00Z', `2040-0${1 + length}-01T00:00:00Z`),
    ];
    expect(keyOf(pair(rowsOf), seen(ok, rowsOf([0])))).toBe('violation lost-update users.paid');
  });

  test('an expiry that moves with the clock is masked', () => {
    let second = 10;
    const rowsOf = () => [updated('paid', '2040-01-01T00:00:00Z', `2040-02-01T00:00:${++second}Z`)];
    expect(keyOf(pair(rowsOf), seen(ok))).toBeUndefined();
  });

  test.each([
    [[3, 2, 4, 2], false],
    [[0, 2, 0, 0], false],
    [[1, 2, 3, 4], true],
    [[5, 0, 0, 0], true],
  ])('a number that goes %j in the references makes them unstable: %s', (values, isUnstable) => {
    const runs = values.map((ms) => seen([200], [...credit(1), updated('took', 0, ms)]));
    const { instability, leftOut } = oracleOf(single(credit, { alone: [runs] }));
    expect(instability !== undefined).toBe(isUnstable);
    expect(leftOut.columns).toEqual(['users.took']);
  });

  test('any free row will do, but not the same one for both requests', () => {
    let id = 0;
    const rowsOf = (order: number[]) =>
      order.map((owner) => ({
        table: 'lines',
        before: { id: ++id, owner: null },
        after: { id, owner },
      }));
    expect(keyOf(pair(rowsOf), seen(ok, rowsOf([0, 1])))).toBeUndefined();
    expect(keyOf(pair(rowsOf), seen(ok, rowsOf([0])))).toBe('violation lost-write lines.owner');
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
    ['version', 'violation lost-update'],
    ['view_count', 'violation lost-update'],
    ['updatedAt', 'warning incidental-change'],
  ])('a lost increment of %s is a %s', (column, expected) => {
    const rowsOf = ({ length }: number[]) => [updated(column, 0, length)];
    expect(keyOf(pair(rowsOf), seen(ok, rowsOf([0])))).toBe(`${expected} users.${column}`);
    expect(keyOf(pair(rowsOf), seen([200, 409], rowsOf([0])))).toBeUndefined();
    expect(keyOf(pair(rowsOf), seen([200, 500], rowsOf([0])))).toBe('warning race-error b');
  });

  test.each([
    ['likes', 'violation broken-afterwards users.likes'],
    ['updatedAt', undefined],
  ])('a retry that fails after a wrong %s gives %s', (column, expected) => {
    const rowsOf = ({ length }: number[]) => [updated(column, 0, length)];
    const trial = { ...trialOf(seen(ok, rowsOf([0]))), again: seen([500, 200]) };
    const found = oracleOf(pair(rowsOf)).judge(trial);
    expect(found.map(briefRuling).find((each) => each.includes('broken-afterwards'))).toBe(
      expected,
    );
  });

  test.each(['users', 'shop.users'])('an overwritten update of %s cannot be late', (table) => {
    const rowsOf = ({ length }: number[]) => [{ ...updated('likes', 0, length), table }];
    const text = `UPDATE ${table} SET likes = 1`;
    const statements = [0, 1].map(
      (actor) => ({ protocol: 'postgresql', actor, text }) as Statement,
    );
    const opened = pair(rowsOf, { isOpenEnded: true });
    expect(keyOf(opened, seen(ok, rowsOf([0]), { statements }))).toMatch(/^violation lost-update/);
    expect(keyOf(opened, seen(ok, rowsOf([0])))).toMatch(/^undecided lost-update/);
  });

  test("a loser that undoes part of the winner's change is a violation", () => {
    const rowsOf = ({ length }: number[]) => [...credit(length), updated('points', 0, length)];
    for (const status of [409, 500])
      expect(keyOf(pair(rowsOf), seen([200, status], credit(1)))).toBe(
        'violation lost-write users.points',
      );
    expect(keyOf(pair(rowsOf), seen([200, 409], [...rowsOf([0]), inserted('lines')]))).toBe(
      'warning loser-left-changes b',
    );
  });

  test('writing back another field is one violation for the table, whatever the method', () => {
    const rowsOf = (order: number[]) =>
      order.map((actor) => updated(actor ? 'price' : 'age', 1, 2));
    for (const kept of [0, 1])
      expect(keysOf(pair(rowsOf, {}, 'PATCH'), seen(ok, rowsOf([kept])))).toEqual([
        'violation reverted-update users',
      ]);
  });

  test('of two plain overwrites either may win, and a log of both is only a warning', () => {
    const rowsOf = (order: number[]) => [updated('name', 'old', `by ${order.at(-1)}`)];
    for (const kept of [0, 1]) expect(keysOf(pair(rowsOf), seen(ok, rowsOf([kept])))).toEqual([]);
    const log = (to: number, from?: number) =>
      inserted('lines', { from: from === undefined ? 'old' : `by ${from}`, to });
    const logged = pair((order) => [
      ...rowsOf(order),
      ...order.map((to, i) => log(to, order[i - 1])),
    ]);
    expect(keyOf(logged, seen(ok, [...rowsOf([0]), log(0), log(1)]))).toMatch(/^warning/);
  });

  test('finds a key that is lost inside JSON, beside one that is kept', () => {
    const data = (a: number, b: number) => [updated('data', { a: 0, b: 0 }, { a, b })];
    const opened = pair(({ length }) => data(length, length));
    expect(keyOf(opened, seen(ok, data(2, 1)))).toBe('violation lost-update users.data');
  });

  test('each lost column of one trial has its own key, and none suggests ignore', () => {
    const rowsOf = ({ length }: number[]) => [...credit(length), updated('points', 0, length)];
    const found = oracleOf(pair(rowsOf)).judge(trialOf(seen(ok, rowsOf([0]))));
    expect(found.map(({ title, ignoreLine }) => [title, ignoreLine])).toEqual([
      ['users.balance', undefined],
      ['users.points', undefined],
    ]);
  });

  test('two effects that exclude each other are a violation, even without a refusal', () => {
    const leave = (actor: number) => updated(`away${actor}`, false, true);
    const opened = pair(([first]) => [leave(first!)]);
    expect(keyOf(opened, seen(ok, [leave(0), leave(1)]))).toMatch(/^violation write-skew/);
  });

  test('an order that refuses a request does not excuse its missing row', () => {
    const removed = { table: 'orders', before: { id: 1 } };
    const edit = () => [...credit(1), inserted('lines')];
    const opened = opening(
      [() => seen([200, 0], edit()), () => seen([0, 200], [removed])],
      [() => seen(ok, edit()), () => seen([400, 200], [removed])],
    );
    expect(keyOf(opened, seen(ok, [...credit(1), removed]))).toBe('violation lost-write lines');
    expect(keyOf(opened, seen(ok, [removed]))).toBe('warning lost-write lines');
  });

  test('an acknowledged edit must be in the copy that replaces its row', () => {
    const moved = (note: string) => [
      { table: 'users', before: { id: 1 } },
      inserted('orders', { note }),
    ];
    const opened = opening(
      [() => seen([200, 0], [updated('note', 'old', 'new')]), () => seen([0, 200], moved('old'))],
      [() => seen(ok, moved('new')), () => seen([404, 200], moved('old'))],
    );
    expect(keysOf(opened, seen(ok, moved('old')))).toEqual(['violation lost-write orders']);
    expect(keysOf(opened, seen(ok, moved('new')))).toEqual([]);
    expect(keysOf(opened, seen([404, 200], moved('old')))).toEqual([]);
  });

  test('a discount that is applied twice is a violation', () => {
    const opened = pair(() => [updated('total', 100, 90)]);
    expect(keyOf(opened, seen(ok, [updated('total', 100, 81)]))).toBe(
      'violation wrong-value users.total',
    );
  });

  test('a row must not be deleted although the other request has added to it', () => {
    const closed = [{ table: 'users', before: { id: 1 } }];
    const kept = pair((order) => (order.includes(0) ? credit(order.length) : closed));
    expect(keyOf(kept, seen(ok, closed))).toBe('violation destroyed-rows users');
    const exclusive = opening(
      [() => seen([200, 0], credit(1)), () => seen([0, 200], closed)],
      [() => seen([200, 409], credit(1)), () => seen([404, 200], closed)],
    );
    expect(keyOf(exclusive, seen(ok, closed))).toBe('violation both-accepted users.balance');
  });

  test('a row that the other request removes in each order must not be left', () => {
    const deleted = { table: 'orders', before: { id: 1 } };
    const opened = pair((order) => (order.includes(1) ? [deleted] : [inserted('lines')]));
    expect(keyOf(opened, seen(ok, [deleted, inserted('lines')]))).toBe(
      'violation leftover-rows lines',
    );
  });

  test.each([
    ['UPDATE users SET n = 1', '55P03: lock timeout', undefined],
    ['SELECT FROM users FOR UPDATE NOWAIT', '55P03: no lock', 'warning race-error b'],
    ['UPDATE users SET n = 1', '40P01: deadlock', 'warning race-error b'],
  ])('a 500 after %s fails with %s gives %s', (text, result, expected) => {
    const failed = { protocol: 'postgresql', actor: 1, text, result, isError: true } as Statement;
    const observed = seen([200, 500], credit(1), { statements: [failed] });
    expect(
      keyOf(
        pair(({ length }) => credit(length)),
        observed,
      ),
    ).toBe(expected);
  });

  /** Serially, the second request gets 409. */
  function onlyOnce(rowsOf: () => RowChange[], digestOf = (): string => 'same') {
    const run =
      (...statuses: number[]) =>
      (): Observation => {
        const observed = seen(statuses, rowsOf());
        for (const reply of observed.replies)
          if (reply?.outcome === 'accepted') Object.assign(reply, { digest: digestOf() });
        return observed;
      };
    const opened = opening([run(200, 0), run(0, 200)], [run(200, 409), run(409, 200)]);
    return { opened, raced: run(200, 200)() };
  }

  test('a row that only the race deletes is a finding beside the two successes', () => {
    const { opened, raced } = onlyOnce(() => credit(1));
    const rows = [...raced.rows, { table: 'orders', before: { id: 1 } }];
    expect(keysOf(opened, { ...raced, rows })).toEqual([
      'violation destroyed-rows orders',
      'violation both-accepted users.balance',
    ]);
  });

  test('two deletes of one row are a violation if each client gets something for it', () => {
    let grants = 0;
    const { opened, raced } = onlyOnce(
      () => [{ table: 'users', before: { id: 1 } }],
      () => `${++grants}`,
    );
    expect(keyOf(opened, raced)).toBe('violation both-accepted users');
  });

  test.each([
    ['placed', 'violation'],
    ['waitlisted', 'warning'],
  ])('a second order that is stored as %s is a %s', (state, grade) => {
    let bodies = 0;
    const { opened, raced } = onlyOnce(
      () => [inserted('orders', { state: 'placed' })],
      () => `${++bodies}`,
    );
    const rows = [...raced.rows, inserted('orders', { state })];
    expect(keysOf(opened, { ...raced, rows })).toEqual([`${grade} both-accepted orders`]);
  });

  test('finds a lost update in a new row, and a lost row', () => {
    const upsert = ({ length }: number[]) => [inserted('lines', { quantity: length })];
    expect(keyOf(pair(upsert), seen(ok, upsert([0])))).toBe('violation lost-update lines.quantity');
    const append = (order: number[]) => order.map((actor) => inserted('lines', { actor }));
    expect(keyOf(pair(append), seen(ok, append([0])))).toBe('violation lost-write lines');
    expect(keyOf(pair(append), seen([200, 409], append([0, 1])))).toMatch(/^undecided loser-left/);
  });

  test.each([
    [{ table: 'users', before: { id: 1 } }, 'warning both-accepted users'],
    [updated('archived', false, true), 'violation both-accepted users.archived'],
    [updated('balance', 5, 0), 'violation both-accepted users.balance'],
  ])('two successes with the single effect %j give %s', (row, expected) => {
    const { opened, raced } = onlyOnce(() => [row]);
    expect(keyOf(opened, raced)).toBe(expected);
    const withTimer = seen(ok, [row, inserted('reports')]);
    expect(keyOf(opened, withTimer)).toBe(expected);
  });

  test('shows long values where they differ', () => {
    const rowsOf = ({ length }: number[]) => [updated('text', '', 'x'.repeat(500) + length)];
    const { effect } = oracleOf(pair(rowsOf)).judge(trialOf(seen(ok, rowsOf([0]))))[0]!;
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
    expect(judge('audit_log', 'paid')).toBe('violation applied-twice audit_log');
  });

  test('half a change is a violation after a success and after an error', () => {
    const opened = single((times) => [...credit(times), updated('points', 0, times)]);
    expect(keyOf(opened, seen([200], credit(1)))).toBe(
      'violation acknowledged-but-partial users.points',
    );
    expect(keyOf(opened, seen([500], credit(1)))).toBe('violation partial a');
  });

  test('a new row that a swallowed error leaves unfinished is a violation, unless it is handled', () => {
    const opened = single(() => [inserted('orders', { state: 'paid' })]);
    const update = { protocol: 'postgresql', text: 'UPDATE orders SET state = $1' } as Statement;
    const judge = (...later: Statement[]) =>
      keyOf(
        opened,
        seen([200], [inserted('orders', { state: 'open' })], {
          statements: [{ ...update, failure: 'cut' }, ...later],
        }),
      );
    expect(judge()).toBe('violation acknowledged-but-partial orders');
    expect(judge(update)).toMatch(/^warning/);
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

  test('an ignored column hides its field in a response, but not the HTTP status', () => {
    const read = (status: string, state: string) =>
      seen([200], credit(1), { reads: { show: [{ status, body: { status: state } }] } });
    const runs = [() => read('200', 'paid')];
    const nothing = [1, 2].map(() => seen([0], [], { reads: read('404', '').reads }));
    const opened = opening(runs, runs, { nothing, ignore: ['jobs.status'] });
    expect(keyOf(opened, read('200', 'open'))).toBeUndefined();
    expect(keyOf(opened, read('404', ''))).toBe('violation stale-read show');
  });

  test('a check may fail when one request is sent twice, but not when it is sent once', () => {
    const holds = () => seen([200], credit(1));
    const fails = () => seen([200], credit(1), { broken: { sum: 'wrong' } });
    expect(oracleOf(opening([holds], [fails])).serialViolations).toEqual([]);
    expect(keyOf(opening([holds], [fails]), fails())).toMatch(/^violation broken-check/);
    expect(oracleOf(opening([fails], [fails])).serialViolations[0]?.title).toBe('sum');
    expect(keyOf(opening([fails], [fails]), fails())).toBeUndefined();
  });
});

test.each([
  [{ sid: 'a', sess: {} }, 'warning incidental-change sessions'],
  [{ speaker: 'Ann' }, 'violation applied-twice sessions'],
])('a second row %j in a table of sessions is a %s', (after, expected) => {
  const rowsOf = (length: number) => Array.from({ length }, () => ({ table: 'sessions', after }));
  expect(keyOf(single(rowsOf), seen([200], rowsOf(2)))).toBe(expected);
});
