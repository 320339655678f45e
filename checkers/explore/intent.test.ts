/** Declarations, assumptions and evidence of harmlessness in the rules of `dsp explore`. */
import { describe, expect, test } from 'vitest';
import type {
  Observation,
  References,
  RowChange,
  Statement,
  Trial,
} from '../../src/core/model/explore.ts';
import { digestOfBody } from './body-digest.ts';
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

const judge = ({ subject, references }: Opening, trial: Trial) =>
  new Oracle(subject, references).judge(trial);
const rulings = (start: Opening, trial: Trial): string[] => judge(start, trial).map(briefRuling);

const order = (): RowChange => inserted('orders');
const logged = (): RowChange => ({ table: 'request_log', after: { path: '/a' } });
const debit = (): RowChange => updated('balance', 100, 50);

const killed = (rows: RowChange[], again?: Observation, more?: Partial<Observation>): Trial => ({
  disturbance: { kind: 'kill', statement: '#1' },
  observed: seen([500], rows, { isFinished: true, ...more }),
  ...(again && { again }),
});

const written = ['orders', 'users', 'request_log', 'lines'];
const tableRoles = { written, own: written, polled: [], queues: [], watched: [] };
const writing = (rows: () => RowChange[], more?: Partial<References>): Opening =>
  single(rows, { tableRoles, ...more });

describe('a log of attempts', () => {
  const all = () => [logged(), debit(), order()];

  test('may stay without the order, unless it is declared required', () => {
    expect(rulings(writing(all), killed([logged()]))).toEqual([]);
    const strict = writing(all, { intents: { request_log: 'required' } });
    expect(rulings(strict, killed([logged()]))).toContain('violation lost-work orders');
  });

  test('does not excuse a debit without the order', () => {
    expect(judge(writing(all), killed([logged(), debit()]))).toMatchObject([
      { grade: 'violation', scope: 'by a; missing orders; left users.balance; not acknowledged' },
    ]);
  });

  test('does not excuse a success without the order', () => {
    const trial = trialOf(seen([200], [logged(), debit()]));
    expect(rulings(writing(all), trial)).toEqual(['violation acknowledged-but-partial orders']);
  });

  test('must not make the service skip the retry', () => {
    const { subject, references } = writing(all);
    expect(new Oracle(subject, references).dependsOnRetry(killed([logged()]))).toBe(true);
    const trial = killed([logged()], seen([200], [logged()]));
    expect(rulings(writing(all), trial)).toContain('violation lost-work orders');
  });

  test('is required if the request writes nothing else', () => {
    expect(
      rulings(
        writing(() => [logged()]),
        trialOf(seen([200])),
      ),
    ).toEqual(['violation acknowledged-but-lost request_log']);
  });
});

test.each([{}, { rate_limits: 'optional' } as const])(
  'with %j, a race on a rate limit fails',
  (intents) => {
    const hits = (count: number): RowChange => ({
      ...updated('hits', 0, count),
      table: 'rate_limits',
    });
    const start = pair((actors) => [hits(actors.length), ...actors.map(order)], { intents });
    const trial = trialOf(seen([200, 200], [hits(1), order(), order()]));
    expect(rulings(start, trial)).toEqual(['violation lost-update rate_limits.hits']);
  },
);

test('an effect that may be repeated excuses no other', () => {
  const rows = (times: number) => [
    ...Array.from({ length: times }, order),
    updated('sum', 0, 5 * times),
  ];
  const start = single(rows, { intents: { orders: 'at-least-once' } });
  expect(rulings(start, trialOf(seen([200], [order(), ...rows(1)])))).toEqual([]);
  expect(rulings(start, trialOf(seen([200], rows(2))))).toEqual([
    'violation applied-twice users.sum',
  ]);
});

test('a state that is repaired later excuses only the rows that are left in it', () => {
  const inState = (state: string) => inserted('orders', { state });
  const all = () => [inState('paid'), debit(), inserted('lines')];
  const declared = writing(all, { intents: { 'orders.state': 'repaired-later' } });
  const pending = killed([inState('pending'), debit()]);
  expect(rulings(writing(all), pending)).toContain('violation stuck-work orders');
  expect(rulings(declared, pending)).toEqual([]);
  expect(rulings(declared, killed([inState('paid'), debit()]))).toEqual([
    'violation lost-work lines',
  ]);
});

test('a claimed job is stuck only if no poll can find it', () => {
  const job = (state: string) => [inserted('orders', { state })];
  const roles = { ...tableRoles, own: [], polled: ['orders'], queues: ['orders'] };
  const start = writing(() => job('done'), { tableRoles: roles });
  const { replies } = seen([200]);
  expect(rulings(start, killed(job('running'), undefined, { replies }))).toEqual([
    'warning unfinished-work a',
  ]);
  expect(rulings(start, killed(job('running'), undefined, { replies, isAbandoned: true }))).toEqual(
    ['violation stuck-work orders'],
  );
});

describe('a missing stamp', () => {
  const stamp = () => updated('seen_at', null, '2026-12-31T10:00:00Z');
  const stamps = ['users.seen_at'];
  const start = writing(() => [stamp(), order()], { stamps });
  const trial = trialOf(seen([200], [order()]));

  test('is a warning', () => {
    expect(rulings(start, trial)).toEqual(['warning acknowledged-but-partial a']);
  });

  test('is a violation if it should have stopped a second request', () => {
    const again = seen([200], [stamp(), order(), order()]);
    expect(rulings(start, { ...trial, again })).toEqual([
      'violation acknowledged-but-partial users.seen_at',
    ]);
  });

  test('is a violation if it is the only effect', () => {
    expect(
      rulings(
        writing(() => [stamp()], { stamps }),
        trialOf(seen([200])),
      ),
    ).toEqual(['violation acknowledged-but-lost users.seen_at']);
  });
});

test.each([
  ['DELETE', 1, 'warning'],
  ['DELETE', 2, 'violation'],
  ['POST', 1, 'violation'],
])('two of %s that lower a count by %i are a %s', (method, count, grade) => {
  const rows = (by = 1) => [updated('posts', 5, 5 - by)];
  const start = opening(
    [() => seen([204, 0], rows()), () => seen([0, 204], rows())],
    [() => seen([204, 404], rows()), () => seen([404, 204], rows())],
    {},
    method,
  );
  expect(judge(start, trialOf(seen([204, 204], rows(count))))).toMatchObject([{ grade }]);
});

test('a write-back names the request that made it, and the column', () => {
  const edits = [updated('title', 'old', 'new'), updated('body', 'old', 'new')];
  const start = pair((actors) => actors.map((actor) => edits[actor]!));
  const scopes = edits.map((kept) => judge(start, trialOf(seen([200, 200], [kept])))[0]!.scope);
  expect(scopes).toEqual([
    'by a; missing users.body; acknowledged',
    'by b; missing users.title; acknowledged',
  ]);
});

test('bodies that differ only in a request id are the same', () => {
  expect(digestOfBody({ requestId: 'a' })).toBe(digestOfBody({ requestId: 'b' }));
  expect(digestOfBody({ sessionId: 'a' })).not.toBe(digestOfBody({ sessionId: 'b' }));
});

test('an invoice must sum the records that it marks', () => {
  const billed = (total: number, isMarked: boolean): RowChange[] => {
    const invoice = inserted('orders', { total });
    return [invoice, inserted('lines', { parent: isMarked ? invoice.after.id : null })];
  };
  const start = pair(([first, second]) => {
    if (second === undefined) return [billed(0, false)[1 - first!]!];
    return first === 0 ? billed(40, true) : billed(0, false);
  });
  expect(rulings(start, trialOf(seen([200, 200], billed(0, false))))).toEqual([]);
  expect(rulings(start, trialOf(seen([200, 200], billed(0, true))))).toEqual([
    'violation wrong-value orders.total',
  ]);
});

test('a cleanup may delete an object only if its row is gone too', () => {
  const calls = ['PUT', 'DELETE'].map(
    (method) =>
      ({ protocol: 'http', to: 'store', text: `${method} /objects/7`, result: '200' }) as Statement,
  );
  const cleaned = (rows: RowChange[]) => trialOf(seen([500], rows, { statements: calls }));
  const start = writing(() => [order()]);
  expect(rulings(start, cleaned([]))).toEqual([]);
  expect(rulings(start, cleaned([order()]))).toEqual([
    'violation undone-call store PUT /objects/_',
  ]);
});

test('an event that is left unprocessed is a warning if a poll looks for those', () => {
  const event = (isDone: boolean) => inserted('orders', { isDone });
  const cut = { protocol: 'postgresql', text: 'UPDATE users SET balance = 50', failure: 'cut' };
  const trial = trialOf(seen([200], [event(false)], { statements: [cut as Statement] }));
  const gradeWith = (sought: string[]) =>
    judge(
      writing(() => [event(true), debit()], { sought }),
      trial,
    )[0]!.grade;
  expect([gradeWith([]), gradeWith(['orders.isDone'])]).toEqual(['violation', 'warning']);
});

test('whether two deletions may each add an event depends on intent', () => {
  const rows = () => [updated('is_deleted', false, true), inserted('audit_log')];
  const judgeWith = (more: Partial<References>) => {
    const alone = [() => seen([204, 0], rows()), () => seen([0, 204], rows())];
    const serial = [() => seen([204, 404], rows()), () => seen([404, 204], rows())];
    return judge(
      opening(alone, serial, more, 'DELETE'),
      trialOf(seen([204, 204], [...rows(), inserted('audit_log')])),
    );
  };
  expect(judgeWith({})).toMatchObject([{ grade: 'violation', dependsOnIntent: true }]);
  expect(judgeWith({ intents: { audit_log: 'at-least-once' } })).toMatchObject([
    { grade: 'warning' },
  ]);
});

test('an order that never reaches its worker is more than an attempt', () => {
  const inState = (state: string) => [inserted('orders', { state })];
  const withOwn = (own: string[]) =>
    writing(() => inState('shipped'), { tableRoles: { ...tableRoles, own } });
  expect(rulings(withOwn([]), killed(inState('placed')))).toEqual(['violation stuck-work orders']);
  expect(rulings(withOwn(['orders']), killed(inState('placed')))).toEqual(['warning partial a']);
});

test('an exploration that was recorded without intents keeps its grades', () => {
  const start = writing(() => [logged(), order()]);
  const { intents: _, ...references } = start.references;
  const found = judge({ ...start, references }, killed([logged()]));
  expect(found.map(({ key }) => key)).toEqual(['violation lost-work orders']);
});
