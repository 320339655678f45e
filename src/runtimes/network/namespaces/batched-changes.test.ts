import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { batchedChanges } from './batched-changes.ts';

test('changes that wait together are applied together, and a failure ends only its batch', async () => {
  const batches: string[] = [];
  const first = Promise.withResolvers<void>();
  const change = batchedChanges(async (rules) => {
    if (batches.push(rules) === 1) await first.promise;
  });
  const early = Promise.allSettled([change('a'), change('b')]);
  await setImmediate();
  const late = Promise.all([change('c'), change('d')]);
  await setImmediate();
  expect(batches).toEqual(['ab']);
  first.reject(new Error('nft failed'));
  expect(await early).toMatchObject([{ status: 'rejected' }, { status: 'rejected' }]);
  await late;
  expect(batches).toEqual(['ab', 'cd']);
});
