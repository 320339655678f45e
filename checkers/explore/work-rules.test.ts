import { describe, expect, test } from 'vitest';
import type {
  Intervention,
  Observation,
  RowChange,
  Statement,
  TableRoles,
  Trial,
} from '../../src/core/model/explore.ts';
import { Oracle } from './oracle.ts';
import { briefRuling, inserted, opening, type Opening, seen, updated } from './trials.fixture.ts';

const order = (state = 'shipped') => inserted('orders', { state });
const line = () => inserted('lines');
const usualUse = {
  written: ['orders', 'lines', 'outbox'],
  own: [],
  polled: [],
  queues: [],
  watched: [],
};

const call = (text: string, more: Partial<Statement> = {}): Statement => ({
  protocol: 'http',
  from: 'api',
  to: 'mail',
  connection: 1,
  arrivedNs: 0,
  id: text,
  text,
  parameters: [],
  result: '200',
  isInTransaction: false,
  possibleErrors: [],
  ...more,
});

/** A request whose background work leaves these rows. */
function withWork(
  rows: () => RowChange[],
  use: Partial<TableRoles> = {},
  statements: Statement[] = [],
) {
  const runOf = (times: number) => () =>
    seen([200], Array.from({ length: times }, rows).flat(), { statements, isFinished: true });
  return opening([runOf(1)], [runOf(2)], {
    isOpenEnded: true,
    tableRoles: { ...usualUse, ...use },
  });
}

const judge = ({ subject, references }: Opening, trial: Trial): string[] =>
  new Oracle(subject, references).judge(trial).map(briefRuling);

const after = (kind: Intervention['kind'], observed: Observation, again?: Observation): Trial => ({
  disturbance: { kind, statement: '#1' },
  observed,
  ...(again && { again }),
});

const finished = (status: number, rows: RowChange[], statements: Statement[] = []) =>
  seen([status], rows, { statements, isFinished: true });

describe('a kill', () => {
  const both = () => [order(), line()];
  const unfinished = ['warning unfinished-work a'];

  test.each<[string, Partial<TableRoles>, Observation, string[]]>([
    ['leaves all', {}, finished(500, both()), []],
    ['leaves nothing', {}, finished(500, []), []],
    ['loses the job', {}, finished(500, [order()]), ['violation lost-work lines']],
    ['leaves the job in Redis', {}, seen([500], [order()]), unfinished],
    ['leaves an outbox row', {}, finished(500, [order(), inserted('outbox')]), unfinished],
    [
      'leaves a row that a timer reads',
      { watched: ['orders'] },
      finished(500, [order()]),
      unfinished,
    ],
    ['leaves a claimed job', { polled: ['orders'] }, finished(200, [order('running')]), unfinished],
    [
      'stops between own writes',
      { own: ['lines'] },
      finished(500, [order()]),
      ['violation lost-work lines'],
    ],
    [
      'leaves its own row pending',
      { own: ['orders', 'lines'] },
      finished(500, [order('pending')]),
      ['warning partial a'],
    ],
    ['makes the process register', {}, finished(200, [...both(), inserted('audit_log')]), []],
    ['repeats the job', {}, finished(200, [...both(), line()]), ['violation applied-twice lines']],
    [
      'queues the job twice',
      { queues: ['lines'] },
      finished(200, [...both(), line()]),
      ['warning job-differs a'],
    ],
  ])('that %s', (_, use, observed, keys) => {
    expect(judge(withWork(both, use), after('kill', observed))).toEqual(keys);
  });

  test('that leaves a row in a state that nothing reads', () => {
    const trial = after('kill', finished(200, [order('placed')]));
    expect(
      judge(
        withWork(() => [order()]),
        trial,
      ),
    ).toEqual(['violation stuck-work orders']);
  });

  test('is a warning if a retry completes the work', () => {
    const trial = after('kill', finished(500, [order()]), finished(200, both()));
    expect(judge(withWork(both), trial)).toEqual(['warning lost-work lines']);
  });

  test('that loses an outside call', () => {
    const mailing = withWork(() => [order()], {}, [call('POST /mails')]);
    expect(judge(mailing, after('kill', finished(500, [order()])))).toEqual([
      'violation lost-work mail POST /mails',
    ]);
    expect(judge(mailing, after('kill', finished(500, [order()], [call('POST /mails')])))).toEqual(
      [],
    );
  });
});

test.each([
  ['stall', 'violation'],
  ['duplicate', 'violation'],
  ['kill', 'undecided'],
] as const)('a call that is repeated after a %s is graded as %s', (kind, grade) => {
  const mail = () => call('POST /mails');
  const trial = after(kind, finished(200, [order()], [mail(), mail()]));
  expect(
    judge(
      withWork(() => [order()], {}, [mail()]),
      trial,
    ),
  ).toEqual([`${grade} repeated-call mail POST /mails`]);
});

describe('callbacks in the other order', () => {
  const events = ['{"seats":3}', '{"seats":5}'].map((body) =>
    call('POST /hook', { from: 'billing', to: 'api', isCallback: true, parameters: [body] }),
  );
  const gradeOf = (usual: () => RowChange[], found: RowChange[]) =>
    judge(withWork(usual, {}, events), after('reorder', finished(200, found, events)))[0];

  test.each([
    ['a state', 'active', 'trial', 'violation stale-callback users'],
    ['a number from the events', 5, 3, 'violation stale-callback users'],
    ['a count of applied events', 2, 1, 'warning acknowledged-but-partial a'],
    ['nothing', 'active', 'active', undefined],
  ])('change %s', (_, usual, found, key) => {
    expect(gradeOf(() => [updated('plan', 0, usual)], [updated('plan', 0, found)])).toBe(key);
  });

  test('may leave the older event out of a log', () => {
    expect(gradeOf(() => [order('trial'), order('active')], [order('active')])).toMatch(/^warning/);
  });
});

describe('a job that races a cancellation', () => {
  const ends = (statuses: number[], state: string) => () =>
    seen(statuses, [updated('state', 'new', state)], { isFinished: true });
  const references = opening(
    [ends([200, 0], 'shipped'), ends([0, 200], 'cancelled')],
    [ends([200, 409], 'shipped'), ends([409, 200], 'cancelled')],
  );
  const raceEnding = (state: string): Trial => ({
    disturbance: { kind: 'race', first: 0, switches: ['#1'], stallsJob: true },
    observed: ends([200, 200], state)(),
    deferred: ends([200, 200], 'cancelled')(),
  });

  test('may end as if it had started later', () => {
    expect(judge(references, raceEnding('cancelled'))).toEqual([]);
  });

  test('must not overwrite it', () => {
    expect(judge(references, raceEnding('shipped'))).toEqual([
      'violation both-accepted users.state',
    ]);
  });
});
