/** Names in declarations, the conventional ones, and the lines that dsp proposes. */
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import type { EffectIntents, NamedEffect } from '../../src/core/model/intent.ts';
import { isConventional } from './conventions.ts';
import { callEffect } from './effect-names.ts';
import { gradeStaleness } from './grades.ts';
import { Intents, unusedIntents } from './intents.ts';
import { proposedLines } from './proposals.ts';
import { nameNewObjects } from './responses.ts';

const table = (name: string): NamedEffect => ({ kind: 'table', name });
const status: NamedEffect = { kind: 'column', name: 'shop.Orders.status' };
const pay = callEffect('payments POST /v1/orders/17/pay');

test.each([
  ['orders', status, true],
  ['shop."Orders".status', status, true],
  ['other.orders', status, false],
  ['status', status, false],
  ['orders.status', table('orders'), false],
  ['public.orders', table('orders'), true],
  ['payments POST /v1/orders/:id/pay', pay, true],
  ['payments post /v1/orders/{id}/pay', pay, true],
  ['payments POST /v1/orders/*/pay', pay, true],
  ['payments POST /v2/orders/*/pay', pay, false],
  ['payments *', pay, true],
  ['payments', pay, false],
])('%s covers %j: %s', (name, effect, isCovered) => {
  expect(new Intents({ [name]: 'optional' }, []).is(effect, 'optional')).toBe(isCovered);
});

test('a column overrides its table', () => {
  const intents = new Intents({ orders: 'optional', 'orders.status': 'required' }, []);
  expect(intents.declaredFor(status)).toEqual(['required']);
});

test('only logs of requests, analytics and rate limits are conventional', () => {
  const assumed = ['logs', 'RequestLog', 'shop_accesslog', 'analytics_events', 'rate_limits'];
  const others = [
    'audit_log',
    'balance_log',
    'catalog',
    'blogs',
    'analytics_invoices',
    'rate_limit_plans',
  ];
  expect([...assumed, ...others].filter((name) => isConventional(table(name)))).toEqual(assumed);
});

test('a declaration that matches nothing gets the nearest name', () => {
  const declared: EffectIntents = { ordres: 'optional', orders: 'required', payments: 'optional' };
  expect(unusedIntents(declared, [table('orders'), pay])).toEqual([
    { name: 'ordres', nearest: 'orders' },
    { name: 'payments', nearest: 'payments POST /v1/orders/_/pay' },
  ]);
});

test.each(['audit', "it's", 'a\\b\n"c"', '注文'])(
  'the line for %j is code that declares it',
  (name) => {
    const damage = { isAcknowledged: true, missing: [table(name)], left: [table('orders')] };
    const [line] = proposedLines(damage, new Intents({ [name]: 'at-least-once' }, []), new Set());
    expect(runInNewContext(`({ ${line}\n })`)).toEqual({
      effects: { [name]: ['at-least-once', 'optional'] },
    });
  },
);

test('no line makes an order optional because its audit row is missing', () => {
  const damage = { isAcknowledged: false, missing: [table('audit')], left: [table('orders')] };
  const lines = proposedLines(damage, new Intents({}, []), new Set(['audit']));
  expect(lines.join()).toContain("audit: 'optional'");
  expect(lines.join()).not.toContain('orders');
});

test.each([
  [['{"id":"ch_1a"}', '{"id":"ch_2b"}'], true],
  [['{"id":7,"request_id":"a1"}', '{"id":8,"request_id":"b2"}'], true],
  [['{"requestId":"a1"}', '{"requestId":"b2"}'], false],
  [['{"paid":true}', '{"paid":false}'], false],
  [['{"id":7}', '{"id":8,"duplicate":true}'], false],
])('%j name new objects: %s', (results, expected) => {
  expect(nameNewObjects(results)).toBe(expected);
});

test('a stale cache is excused only if its entry expires', () => {
  const expiry = { role: 'cache', seconds: 60 };
  const none = new Intents({}, []);
  const declared = new Intents({ cache: 'repaired-later' }, []);
  expect(gradeStaleness({ expiry, isWithoutFault: false }, none)!.caveat?.reason).toContain('60 s');
  expect(gradeStaleness({ expiry, isWithoutFault: true }, none)!.caveat).toBeUndefined();
  expect(gradeStaleness({ expiry, isWithoutFault: true }, declared)).toBeUndefined();
  expect(gradeStaleness({ expiry: undefined, isWithoutFault: false }, declared)).toMatchObject({
    caveat: undefined,
  });
});
