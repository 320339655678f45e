import { expect, test } from 'vitest';
import { type PidMark, pidsBetween } from './pid-mark.ts';

const pids = [1, 350, 900, 1000, 1001, 1500, 1501, 32_000];
const mark = (lastPid: number, forks: number): PidMark => ({ lastPid, forks, freePids: 30_000 });

test('only the pids that the counter has passed are left', () => {
  expect(pidsBetween(pids, mark(1000, 0), mark(1500, 480))).toEqual([1001, 1500]);
});

test('a counter that has wrapped has passed the highest and the lowest pids', () => {
  expect(pidsBetween(pids, mark(31_000, 0), mark(400, 1800))).toEqual([1, 350, 32_000]);
});

test('any pid may be new after a whole cycle, although the counter has hardly moved', () => {
  expect(pidsBetween(pids, mark(1000, 0), mark(1001, 30_001))).toEqual(pids);
});

test('nothing is left out without a counter that works', () => {
  expect(pidsBetween(pids, mark(1000, 0), undefined)).toEqual(pids);
  expect(pidsBetween(pids, mark(0, 0), mark(0, 0))).toEqual(pids);
});
