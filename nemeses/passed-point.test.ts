import { expect, test } from 'vitest';
import { type Clock, hostClock } from '../src/core/time.ts';
import { untilPassed } from './passed-point.ts';

const clock: Clock = { ...hostClock, after: (_, callback) => hostClock.after(0, callback) };

async function isPassed(counts: number[]): Promise<boolean> {
  const ended = new AbortController();
  const countCalls = async (): Promise<number> => {
    if (counts.length === 1) ended.abort();
    return counts.shift()!;
  };
  return untilPassed(countCalls, clock, ended.signal).then(
    () => true,
    () => false,
  );
}

test('a point is passed once its calls have come and ended', async () => {
  expect(await isPassed([4, 4, 5, 5, 5, 5, 5, 5])).toBe(true);
});

test('a point is not passed before its first call, or while calls keep coming', async () => {
  expect(await isPassed([4, 4, 4, 4, 4, 4, 4, 4])).toBe(false);
  expect(await isPassed([4, 5, 5, 5, 5, 6, 6, 6, 6])).toBe(false);
});
