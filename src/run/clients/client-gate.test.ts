import { expect, test } from 'vitest';
import { info } from '../../core/seams/client.ts';
import { nsPerMs } from '../../core/time.ts';
import { limit } from '../../core/generator/limit.ts';
import { constant } from '../../core/generator/operations.ts';
import { clientGate, clientsWaited } from './client-gate.ts';
import { timesMs, world } from '../interpreter/world.fixture.ts';

test('sets each idle process aside for one thread', () => {
  const pool = { idleCount: 1 };
  const gate = clientGate(pool, 2);
  gate.opens(0);
  gate.opens(1);
  expect([0, 1, 0].map((thread) => gate.mayOpen(thread))).toEqual([true, false, true]);
  pool.idleCount = 2;
  expect(gate.mayOpen(1)).toBe(true);
});

test.each([
  [3000, [{ fromNs: 0, toNs: 3000 * nsPerMs, lateMs: 3000, lateMsMax: 3000 }]],
  [20, []],
])('a wait of %i ms comes before the operation, and is marked if long', async (waitMs, marks) => {
  const pool = { idleCount: 0 };
  const gate = clientGate(pool, 1);
  const { clock, entries, interpreter } = world({
    answer: () => (gate.opens(0), Promise.resolve(info('lost'))),
    mayOpen: (thread) => gate.mayOpen(thread),
  });
  gate.noteBy(interpreter, clock, 0);
  clock.after((waitMs - 1) * nsPerMs, () => (pool.idleCount = 1));
  await clock.until(interpreter.interpret(limit(2, constant({ f: 'read', value: null }))));
  expect(timesMs(entries, 'invoke')).toEqual([0, waitMs]);
  expect(entries.filter(({ f }) => f === clientsWaited).map(({ value }) => value)).toEqual(marks);
});
