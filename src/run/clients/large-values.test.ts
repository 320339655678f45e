import { expect, test } from 'vitest';
import type { RegisterCalls } from '../../../workloads/register-calls.ts';
import type { Value } from '../../core/seams/system.ts';
import { withLargeValues } from './large-values.ts';

const { signal } = new AbortController();

function storeOf(bytes: number) {
  const store = { value: null as Value };
  const session: RegisterCalls = {
    get: async () => store.value,
    put: async (_, value) => void (store.value = value),
    'compare-and-set': async (_, from, to) => store.value === from && ((store.value = to), true),
  };
  return { store, calls: withLargeValues(session, bytes) as RegisterCalls };
}

test.each([7, 'a:b', '["x"]'])('%j is stored large and read back small', async (value) => {
  const { store, calls } = storeOf(100);
  expect(await calls['compare-and-set']('k', null, 1, signal)).toBe(true);
  expect(await calls['compare-and-set']('k', 1, value, signal)).toBe(true);
  expect(store.value).toHaveLength(100);
  expect(await calls.get('k', signal)).toBe(value);
});

test('a value that the store has cut short is not the one that was written', async () => {
  const { store, calls } = storeOf(100);
  await calls.put('k', 7, signal);
  store.value = String(store.value).slice(0, 99);
  expect(await calls.get('k', signal)).toBe(store.value);
});
