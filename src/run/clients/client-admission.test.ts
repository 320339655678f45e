import { expect, test } from 'vitest';
import { info } from '../../core/seams/client.ts';
import { nsPerMs } from '../../core/time.ts';
import { limit } from '../../core/generator/limit.ts';
import { constant } from '../../core/generator/operations.ts';
import { clientAdmission, clientsWaited } from './client-admission.ts';
import { timesMs, world } from '../interpreter/world.fixture.ts';

test('sets each idle process aside for one thread', () => {
  const pool = { idleCount: 1 };
  const admission = clientAdmission(pool, 2);
  admission.claim(0);
  admission.claim(1);
  expect([0, 1, 0].map((thread) => admission.mayOpen(thread))).toEqual([true, false, true]);
  pool.idleCount = 2;
  expect(admission.mayOpen(1)).toBe(true);
});

test.each([
  [3000, [{ fromNs: 0, toNs: 3000 * nsPerMs, lateMs: 3000, lateMsMax: 3000 }]],
  [20, []],
])('a wait of %i ms comes before the operation, and is marked if long', async (waitMs, marks) => {
  const pool = { idleCount: 0 };
  const admission = clientAdmission(pool, 1);
  const { clock, entries, interpreter } = world({
    respond: () => (admission.claim(0), Promise.resolve(info('lost'))),
    mayOpen: (thread) => admission.mayOpen(thread),
  });
  admission.attach(interpreter, clock, 0);
  clock.after((waitMs - 1) * nsPerMs, () => (pool.idleCount = 1));
  await clock.until(interpreter.interpret(limit(2, constant({ f: 'read', value: null }))));
  expect(timesMs(entries, 'invoke')).toEqual([0, waitMs]);
  expect(entries.filter(({ f }) => f === clientsWaited).map(({ value }) => value)).toEqual(marks);
});
