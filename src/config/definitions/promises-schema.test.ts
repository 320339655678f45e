import { expect, test } from 'vitest';
import type { Promises } from '../../core/model/promises.ts';
import { products } from '../../core/products/catalogue.ts';
import { checkPromises } from './promises-schema.ts';

const check =
  (promises: unknown, older: object = {}) =>
  () =>
    checkPromises('kv', { promises: promises as Promises, ...older });

test.for<[object, string, string]>([
  [{ durabilty: 'kill' }, 'durabilty is not a field', 'durability'],
  [{ durability: 'powerloss' }, 'is not known', 'power-loss'],
  [{ isolation: 'serialisable' }, 'is not known', 'serializable'],
  [{ isolation: 'READ COMMITTED' }, 'is not known', 'did you mean read-committed'],
  [{ survives: ['io-errors'] }, 'is not known', 'io-error'],
  [{ failover: 30 }, '{ seconds: 30 }', '30'],
  [{ durability: 'none', survives: ['empty-disk'] }, "durability is 'none'", "'kill'"],
  [{ failover: false, survives: ['hung-disk'] }, 'failover is false', 'failover: true'],
  [{ failover: { seconds: 30 }, stallSecondsMax: 5 }, 'a longer stall', 'seconds: 5'],
])('%j is refused with a valid alternative', ([promises, message, hint]) => {
  expect(check(promises)).toThrow(
    expect.objectContaining({
      message: expect.stringContaining(message),
      hint: expect.stringContaining(hint),
    }),
  );
});

test("a promise may repeat the system's own field, but not contradict it", () => {
  expect(check({ stallSecondsMax: 5 }, { stallSecondsMax: 5 })).not.toThrow();
  expect(check({ stallSecondsMax: 5 }, { stallSecondsMax: 9 })).toThrow('differs');
});

test('every promise of the catalogue is valid, and has a source', () => {
  const documented = [...products, ...products.flatMap(({ variants = [] }) => variants)];
  for (const { promise, source } of documented.flatMap(({ promises = [] }) => promises)) {
    expect(check(promise)).not.toThrow();
    expect(source).toMatch(/^https:/);
  }
});
