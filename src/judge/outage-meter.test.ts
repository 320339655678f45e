import { expect, test } from 'vitest';
import type { Entry } from '../core/history/entry.ts';
import { nsPerSecond } from '../core/time.ts';
import { OutageMeter } from './outage-meter.ts';

type Request = [fromSeconds: number, toSeconds: number, isServed: boolean];

function longestOf(...requests: Request[]): number {
  const meter = new OutageMeter();
  for (const [from, to, isServed] of requests) {
    const result = isServed ? { type: 'ok' } : { type: 'info', error: 'timeout' };
    meter.note({ type: 'invoke', timeNs: from * nsPerSecond } as Entry);
    meter.note({ ...result, timeNs: to * nsPerSecond } as Entry);
  }
  return meter.longestSeconds;
}

test('an outage lasts from one served request to the next', () => {
  expect(longestOf([0, 1, true], [1, 3, false], [3, 5, false], [5, 5.5, true])).toBe(4.5);
});

test('a slow request is no outage', () => {
  expect(longestOf([0, 1, true], [1, 9, true])).toBe(0);
});

test('the time in which clients send nothing is no outage', () => {
  expect(longestOf([0, 1, true], [10, 12, false], [30, 31, true])).toBe(2);
});
