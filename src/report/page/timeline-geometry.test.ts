import { expect, test } from 'vitest';
import type { ShownOperation } from '../shown-operations.ts';
import { operationColumns } from '../operation-columns.ts';
import { unpackOperations } from './operations.ts';
import { laneLabel } from './timeline-geometry.ts';

/** One client thread, whose first client is replaced at 20 ms and again at 40. */
const called = [
  [0, 3],
  [10, 3],
  [20, 13],
  [40, 23],
] as const;
const operations = called.map(([ms, process], i): ShownOperation => ({
  process,
  f: 'read',
  key: undefined,
  input: null,
  output: null,
  outcome: 'ok',
  error: undefined,
  invokeIndex: 2 * i,
  completeIndex: 2 * i + 1,
  callNs: ms * 1e6,
  returnNs: (ms + 5) * 1e6,
  endNs: (ms + 5) * 1e6,
  node: undefined,
}));
const { columns, lanes } = operationColumns(operations, 1);
const shown = unpackOperations(columns, lanes, 50_000);
const nameIn = (startMs: number, endMs: number) =>
  laneLabel(shown, shown.byLane[0]!, { startUs: startMs * 1000, endUs: endMs * 1000 });

test('a lane is named by the client that is seen on it, or the first and the last of several', () => {
  expect(nameIn(0, 19)).toBe('client 3');
  expect(nameIn(21, 30)).toBe('client 13');
  expect(nameIn(0, 50)).toBe('client 3…23');
  expect(nameIn(12, 22)).toBe('client 3…13');
});

test('between two operations it is the client before, and before the first that one', () => {
  expect(nameIn(30, 35)).toBe('client 13');
  expect(nameIn(-5, -1)).toBe('client 3');
});
