import { expect, test } from 'vitest';
import {
  crashPointName,
  crashPointsAround,
  describeCrashPoint,
  parseCrashPoint,
} from './crash-point.ts';

test('the name of a point is parsed back, and other names are rejected', () => {
  for (const point of crashPointsAround([{ call: 'rename', files: 'snap/*.tmp' }]))
    expect(parseCrashPoint(crashPointName(point))).toEqual(point);
  for (const name of ['during-sync:log', 'after-read:log', 'after-sync', 'after-sync:'])
    expect(parseCrashPoint(name)).toBeUndefined();
});

test('only a point after a change of names mentions the folder', () => {
  const points = crashPointsAround([{ call: 'rename', files: 'snap/*.tmp' }]);
  expect(points.map(describeCrashPoint)).toEqual([
    'before the rename of snap/*.tmp',
    'after the rename of snap/*.tmp, before the folder was synced',
  ]);
});
