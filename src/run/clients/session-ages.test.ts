import { expect, test } from 'vitest';
import { sessionAges } from './session-ages.ts';

const threads = Array.from({ length: 20 }, (_, thread) => thread);

/** How many operations each thread's session still has after a fault. */
function operationsLeft(seed: string): readonly number[] {
  const ages = sessionAges(seed);
  const sessions = threads.map((thread) => ages.begin(thread));
  expect(sessions.some((isOver) => isOver())).toBe(false);
  ages.faultChanged();
  return sessions.map((isOver) => {
    let count = 0;
    while (!isOver()) count += 1;
    return count;
  });
}

test('a session ends soon after a fault has begun or ended, at a time drawn by the seed', () => {
  const left = operationsLeft('1');
  expect(new Set(left).size).toBeGreaterThan(3);
  expect(Math.max(...left)).toBeLessThan(8);
  expect(operationsLeft('1')).toEqual(left);
  expect(operationsLeft('2')).not.toEqual(left);
});

test('a session that was opened after the last fault goes on', () => {
  const ages = sessionAges('1');
  ages.faultChanged();
  const isOver = ages.begin(0);
  expect(threads.some(() => isOver())).toBe(false);
});
