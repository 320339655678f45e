import { expect, test } from 'vitest';
import type { Entry } from '../src/core/history/entry.ts';
import { nodeIds } from '../src/core/model/ids.ts';
import { linesOfCallFaults } from './log-excuses.ts';

test("excuses only the failed node's lines from the time of the fault", () => {
  const value = { evidence: { reachedBy: ['n1'] } };
  const marks = (
    [
      [1, 'start', 'invoke'],
      [1, 'start', 'ok'],
      [3, 'stop', 'invoke'],
      [3, 'stop', 'ok'],
    ] as const
  ).map(([second, f, type], index): Entry => ({
    index,
    timeNs: second * 1e9,
    process: 'nemesis:failed-call',
    type,
    f,
    value,
  }));
  const isExcused = linesOfCallFaults(marks, 0);
  const excused = nodeIds(2).map((node) => {
    // One line of two bytes in each second.
    const log = {
      node,
      file: 'stderr.log',
      lines: ['a', 'b', 'c', 'd'],
      sizeAt: (timeNs: number) => 2 * Math.floor(timeNs / 1e9),
    };
    return [1, 2, 3, 4].filter((line) => isExcused(log, line));
  });
  expect(excused).toEqual([[2, 3], []]);
});
