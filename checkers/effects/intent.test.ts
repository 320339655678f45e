/** Declarations, assumptions and evidence of harmlessness in the rules of the sweep. */
import { expect, test } from 'vitest';
import type { Location } from '../../src/core/model/effects.ts';
import { calmIds, holding, SweepHistory, table } from './sweep.fixture.ts';

const [orders, debits, log] = [table('orders'), table('debits'), table('request_log')];
const track: Location = { kind: 'call', server: 'partner', label: 'POST /users/user-_/events' };

/** An action usually has all of `usual`. One that gets this status has only `left`. */
const sweep = (usual: Location[], status: number, left: Location[]): SweepHistory =>
  new SweepHistory()
    .perform(calmIds)
    .census(usual.map((each) => holding(each, calmIds)))
    .step('kill:api')
    .perform([201], { type: status < 300 ? 'ok' : 'info', requests: [`POST /orders → ${status}`] })
    .settle(left.map((each) => holding(each, [201])));

test('a log without its order is assumed to be intended, and the run says so', async () => {
  const history = sweep([log, orders], 500, [log]);
  expect(await history.grade()).toBe('valid');
  const { findings } = await history.check();
  expect(findings.find(({ type }) => type === 'assumed')!.summary).toContain(
    "{ request_log: 'required' }",
  );
  expect(await history.grade({ intents: { request_log: 'required' } })).toBe('invalid');
});

test('the log does not excuse a debit without its order', async () => {
  const { findings } = await sweep([log, debits, orders], 500, [log, debits]).check();
  expect(findings[0]).toMatchObject({
    kind: 'safety',
    scope: 'by order; missing orders; left debits; not acknowledged',
  });
});

test('a missing call prints the line that allows it', async () => {
  const history = sweep([orders, track], 201, [orders]);
  const { findings } = await history.check();
  expect(findings[0]!.declarations![0]).toContain("{ 'partner POST /users/_/events': 'optional' }");
  expect(await history.grade({ intents: { 'partner POST /users/_/events': 'optional' } })).toBe(
    'valid',
  );
});

test('after a 202, a missing effect is a violation unless it is declared optional', async () => {
  const history = sweep([orders, debits], 202, [orders]);
  expect(await history.grade()).toBe('invalid');
  expect(await history.grade({ intents: { debits: 'optional' } })).toBe('valid');
});

test('nothing can repair a success that has left nothing', async () => {
  const intents = { orders: 'repaired-later' };
  expect(await sweep([orders], 201, []).grade({ intents })).toBe('invalid');
});

test('a sweep whose effects are all optional has checked nothing', async () => {
  const options = { isOnlyCheck: true, intents: { orders: 'optional' } };
  expect(await sweep([orders], 201, []).grade(options)).toBe('unknown');
});

test('the scope of a repetition names each effect', async () => {
  const history = new SweepHistory()
    .perform(calmIds)
    .census([orders, debits].map((each) => holding(each, calmIds)))
    .step('kill:api')
    .perform([201])
    .settle([orders, debits].map((each) => holding(each, [201], { count: 2, hasCopies: true })));
  const scopeWith = async (intents: object) =>
    (await history.check({ intents })).findings[0]!.scope;
  expect(await scopeWith({})).toBe('by order; repeated debits, orders; acknowledged');
  expect(await scopeWith({ orders: 'at-least-once' })).toBe(
    'by order; repeated debits; acknowledged',
  );
});
