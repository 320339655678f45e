import { expect, test } from 'vitest';
import { lateKillsMs } from './kill-again.ts';

test.each([
  [200, []],
  [1200, [1080]],
  [3000, [1200, 1950, 2700]],
  [20_000, [8000, 18_000]],
])('a start of %i ms gets late kills at %j', (startMs, killsMs) => {
  expect(lateKillsMs(startMs)).toEqual(killsMs);
});
