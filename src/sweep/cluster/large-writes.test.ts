import { expect, test } from 'vitest';
import { whyNoTornWrites } from './large-writes.ts';

test.each([
  [100, 0, 'pad', 'none of 100 writes to the disks exceeded a sector; pad'],
  [100, 2, 'pad', 'only 2 of 100 writes to the disks exceeded a sector; pad'],
  [100, 0, undefined, expect.stringContaining('dataFolder')],
  [100, 2, undefined, undefined],
  [100, 90, 'pad', undefined],
  [0, 0, 'pad', undefined],
])('judges %i writes with %i long ones (advice: %s)', (all, longerThanSector, advice, why) => {
  expect(whyNoTornWrites([{ all, longerThanSector }], advice)).toEqual(why);
});
