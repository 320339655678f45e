/** Requests that fail or succeed with only some of their effects, each beside its correct twin. */
import { runInNewContext } from 'node:vm';
import { describe, expect, test } from 'vitest';
import type { References, RowChange, Statement, Trial } from '../../src/core/model/explore.ts';
import type { EffectIntents } from '../../src/core/model/intent.ts';
import { proposedLines } from '../intent/proposals.ts';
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

const rulings = ({ subject, references }: Opening, trial: Trial): string[] =>
  new Oracle(subject, references).judge(trial).map(briefRuling);

/** Also checks that each line which the finding proposes makes the trial pass. */
function expectDeclarable(start: Opening, trial: Trial, expected: string): void {
  const oracle = new Oracle(start.subject, start.references);
  const found = oracle.judge(trial);
  expect(found.map(briefRuling)).toEqual([expected]);
  const lines = proposedLines(found[0]!.damage!, oracle.intents, new Set());
  expect(lines).not.toEqual([]);
  for (const line of lines) {
    const { effects } = runInNewContext(`({ ${line}\n })`) as { effects: EffectIntents };
    const references = { ...start.references, intents: effects };
    expect(rulings({ ...start, references }, trial), line).toEqual([]);
  }
}

const order = (row = {}): RowChange => inserted('orders', row);
const debit = (to = 50): RowChange => updated('balance', 100, to);
const written = ['orders', 'users', 'lines'];
const tableRoles = { written, own: written, polled: [], queues: [], watched: [] };

const charge = (result: string, more: Partial<Statement> = {}): Statement =>
  ({
    protocol: 'http',
    to: 'bank',
    text: 'POST /charges',
    parameters: [''],
    result,
    ...more,
  }) as Statement;

function paying(
  call: () => Statement,
  rows = () => [order()],
  more?: Partial<References>,
): Opening {
  const once = () => seen([201], rows(), { statements: [call()] });
  const twice = () => seen([201], [...rows(), ...rows()], { statements: [call()] });
  return opening([once], [twice], { tableRoles, ...more });
}

describe('a call of which the service has stored nothing', () => {
  const killedAfter = (...statements: Statement[]): Trial => ({
    disturbance: { kind: 'kill', statement: '#1' },
    observed: seen([500], [], { statements, isFinished: true }),
  });
  let lastId = 0;
  const created = () => charge('201 {}');

  test.each([
    ['has the status 201', 'violation', created],
    ['gets a new id each time', 'violation', () => charge(`200 {"id":"ch_${++lastId}"}`)],
    ['gets the same id each time', 'undecided', () => charge('201 {"id":"ch_1"}')],
    ['may be a query', 'undecided', () => charge('200 {"risk":"low"}')],
  ])('and that %s is graded as %s', (_, grade, call) => {
    expectDeclarable(paying(call), killedAfter(call()), `${grade} unrecorded-call a`);
  });

  test('passes with an idempotency key', () => {
    const keyed = () => charge('201 {}', { hasIdempotencyKey: true, digest: 'd' });
    expect(rulings(paying(keyed), killedAfter(keyed()))).toEqual([]);
  });

  test('is a warning if the restarted service compensates for it', () => {
    const trial = killedAfter(created(), charge('201 {}', { text: 'POST /refunds' }));
    expect(rulings(paying(created), trial)).toEqual(['warning unrecorded-call a']);
  });

  test('is a violation if the retry of an idempotent action repeats it', () => {
    const start = paying(created);
    const requests = [{ ...start.subject.requests[0]!, isIdempotent: true as const }];
    const trial = {
      ...killedAfter(created()),
      again: seen([201], [order()], { statements: [created()] }),
    };
    expect(rulings({ ...start, subject: { id: 'a', requests } }, trial)).toEqual([
      'violation unrecorded-call a',
    ]);
  });
});

describe('a success although its call has failed', () => {
  const created = () => charge('201 {}');
  const failed = charge('503', { failure: 'error', isError: true });
  const succeeding = (rows: RowChange[], ...later: Statement[]): Trial =>
    trialOf(seen([201], rows, { statements: [failed, ...later] }));

  test('is a violation if the rows are as usual', () => {
    const expected = 'violation acknowledged-but-partial bank POST /charges';
    expectDeclarable(paying(created), succeeding([order()]), expected);
  });

  test('is a warning if the service has queued a retry', () => {
    const push = { protocol: 'redis', actor: 0, text: 'LPUSH retries 7' } as Statement;
    expect(rulings(paying(created), succeeding([order()], push))).toEqual([
      'warning acknowledged-but-partial a',
    ]);
  });

  test.each([
    ['unpaid', [], 'warning'],
    [null, ['orders.state'], 'warning'],
    [null, [], 'undecided'],
  ])('with the state %s and polls of %j is graded as %s', (state, sought, grade) => {
    const start = paying(created, () => [order({ state: 'paid' })], { sought });
    expect(rulings(start, succeeding([order({ state })]))).toEqual([
      `${grade} acknowledged-but-partial a`,
    ]);
  });
});

describe('a message that got 202', () => {
  const sending = (more?: Partial<References>): Opening =>
    opening([() => seen([202], [order()])], [() => seen([202], [order(), order()])], more);

  test('must not be lost', () => {
    expectDeclarable(sending(), trialOf(seen([202])), 'violation acknowledged-but-lost orders');
  });

  test('may still wait in a queue', () => {
    expect(rulings(sending({ isOpenEnded: true }), trialOf(seen([202])))).toEqual([
      'warning acknowledged-but-lost orders',
    ]);
  });
});

describe('half a change after an error', () => {
  const both = () => [debit(), order()];
  const half = trialOf(seen([500], [debit()]));

  test('is a violation', () => {
    expectDeclarable(single(both), half, 'violation partial a');
  });

  test('passes if a retry completes it', () => {
    expect(rulings(single(both), { ...half, again: seen([200], both()) })).toEqual([]);
  });

  test('is a warning if a timer reads its rows, or the service records the failure', () => {
    const watched = single(both, { tableRoles: { ...tableRoles, watched: ['users'] } });
    expect(rulings(watched, half)).toEqual(['warning partial a']);
    const recorded = trialOf(seen([500], [debit(), inserted('refunds')]));
    expect(rulings(single(both), recorded)).toEqual(['warning partial a']);
  });
});

test('a refusal must not take effect, unless its status may mean that it has', () => {
  const start = opening([() => seen([201], [order()])], [() => seen([409], [order()])]);
  expectDeclarable(start, trialOf(seen([400], [order()])), 'violation refused-but-applied a');
  expect(rulings(start, trialOf(seen([409], [order()])))).toEqual([
    'warning refused-but-applied a',
  ]);
});

test('the loser of a race must not pay', () => {
  const start = pair((actors) => [debit(100 - 50 * actors.length), ...actors.map(() => order())]);
  const paid = trialOf(seen([200, 409], [debit(0), order()]));
  expectDeclarable(start, paid, 'violation loser-left-changes b');
  const logged = trialOf(seen([200, 409], [debit(), order(), inserted('conflicts')]));
  expect(rulings(start, logged)).toEqual(['warning loser-left-changes b']);
});
