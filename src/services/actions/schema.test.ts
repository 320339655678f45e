import { expect, test } from 'vitest';
import type { Workload } from '../../core/seams/workload.ts';
import { workloadsIn } from '../../config/definitions/definitions.ts';

function made(fields: object): Workload {
  const workloads = { shop: { actions: { order: () => {} }, ...fields } };
  const file = { name: 'dsp.config.ts', path: '/dsp.config.ts', values: {}, workloads };
  return workloadsIn({ ...file, systems: {} }, [])['shop']!;
}

test.each([
  [{ actions: {} }, 'actions must have at least one action'],
  [{ actions: [() => {}] }, 'actions must be an object such as'],
  [{ actions: { order: '/orders' } }, 'actions.order must be a function'],
  [{ once: { orders: () => [] } }, 'once names orders, which is not an action'],
  [{ once: () => [] }, 'once must be an object such as'],
  [{ idempotent: ['toString'] }, 'idempotent names toString, which is not an action'],
  [{ idempotent: true }, 'idempotent must be a list of actions'],
  [{ weights: { order: -1 } }, 'weights.order must be a number from 0'],
  [{ weights: { order: 0 } }, 'weights must leave one action above 0'],
  [{ keys: 0 }, "keys must be a count, a list of numbers or strings, or 'fresh'"],
  [{ invariants: { a: true } }, 'invariants.a must be a function with assertions'],
  [{ invariants: { a: { during: true } } }, 'invariants.a.check must be a function'],
  [{ explore: { ignore: 'log' } }, 'explore.ignore must be a list of tables and columns'],
  [{ explore: { settled: true } }, 'explore.settled must be a function that returns a boolean'],
  [{ explore: { setled: 'q' } }, 'explore.setled is not a field'],
  [{ invariant: {} }, 'invariant is not a field of a workload with actions'],
  [{ checks: [{ checker: 'sett' }] }, 'checks.0: sett is not known'],
])('%j is refused by its field', (fields, words) => {
  expect(() => made(fields)).toThrow(`dsp.config.ts: workloads.shop.${words}`);
});

test('once, invariants and checks each add their checker', () => {
  const fields = {
    once: { order: () => [] },
    invariants: { a() {} },
    checks: [{ checker: 'set' }],
  };
  const names = made(fields)
    .checks({})
    .map(({ checker }) => checker);
  expect(names).toEqual(['once', 'service-invariants', 'actions', 'set']);
});

test.each([
  [{}, true],
  [{ actions: { order: () => /* assert(something) */ 1 } }, true],
  [{ actions: { order: () => expect(1).toBe(1) } }, false],
  [{ checks: [] }, false],
])('a workload is known to check nothing, or not: %#', (fields, checksNothing) => {
  expect(made(fields).checks({})[0]!.options?.['checksNothing'] === true).toBe(checksNothing);
});
