import { expect, test } from 'vitest';
import { seededRandom } from '../../core/random.ts';
import type { MonotonicTimeMs } from '../../core/time.ts';
import { VirtualTime } from '../../simulator/clock/virtual-time.ts';
import { heldQueue, Holds } from './holds.ts';

function heldOf(share: number, ...requests: readonly string[]): string[] {
  const holds = new Holds(seededRandom('1'), share);
  return requests.filter((words, index) => holds.holdMs(words, index) > 0);
}

test('statements within a transaction and writes are held, and reads outside of one are not', () => {
  const requests = [
    'login',
    'BEGIN',
    'SELECT 1',
    'ROLLBACK TO a',
    'COMMIT',
    'SELECT 2',
    'UPDATE t',
  ];
  expect(heldOf(1, ...requests)).toEqual(['SELECT 1', 'ROLLBACK TO a', 'COMMIT', 'UPDATE t']);
  expect(heldOf(0, ...requests)).toEqual([]);
});

test('a transaction of Redis begins with WATCH, and one that is sent whole has no gap', () => {
  expect(heldOf(1, 'WATCH a', 'GET a', 'MULTI, INCR a, EXEC', 'GET b')).toHaveLength(2);
  expect(heldOf(1, 'MULTI, INCR a, EXEC', 'GET b')).toEqual([]);
});

test('about the given share is held, for 2 to 200 ms', () => {
  const holds = new Holds(seededRandom('1'), 0.1);
  const held = Array.from({ length: 5000 }, (_, ms) => holds.holdMs('SET a', ms)).filter(Boolean);
  expect(held.length / 5000).toBeCloseTo(0.1, 1);
  expect(held.filter((ms) => ms < 2 || ms > 200)).toEqual([]);
});

test('requests keep their order behind a hold, and holds do not add up', async () => {
  const time = new VirtualTime();
  const inOrder = heldQueue({
    after: (delayMs, callback) => time.after(delayMs, callback),
    monotonicNow: () => time.nowMs as MonotonicTimeMs,
  });
  const held: string[] = [];
  for (const holdMs of [0, 50, 0, 30, 80])
    inOrder(holdMs, (ms) => void held.push(`${holdMs}: ${ms}`));
  while (await time.step(1000));
  expect(held).toEqual(['0: 0', '50: 50', '0: 50', '30: 50', '80: 80']);
});
