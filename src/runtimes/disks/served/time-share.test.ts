import { expect, test } from 'vitest';
import { TimeShare } from './time-share.ts';

function attemptsDone(workMs: number): number {
  let nowMs = 0;
  const share = new TimeShare(() => nowMs);
  const results = Array.from({ length: 1000 }, () => {
    nowMs += 10;
    return share.attempt(() => (nowMs += workMs));
  });
  return results.filter((result) => result !== undefined).length;
}

test('cheap work is always done, and costly work now and then', () => {
  expect(attemptsDone(0.1)).toBe(1000);
  expect(attemptsDone(50)).toBe(13);
});
