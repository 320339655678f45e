import { expect, test } from 'vitest';
import {
  crashPointName,
  crashPointsAround,
  describeCrashPoint,
  filePatternOf,
  parseCrashPoint,
} from './crash-point.ts';

test.each([
  ['member/wal/0000000000000000-00000000000003ab.wal', 'member/wal/*.wal'],
  ['member/snap/db.tmp.381245', 'member/snap/db.tmp.*'],
  ['member/snap/db', 'member/snap/db'],
  ['base/16384/1259', 'base/*/*'],
  ['my log, part 2', 'my*log*part*'],
])('the pattern of %s is %s', (path, pattern) => {
  expect(filePatternOf(path)).toBe(pattern);
});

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
