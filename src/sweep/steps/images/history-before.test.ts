import { expect, test } from 'vitest';
import type { Entry } from '../../../core/history/entry.ts';
import { historyBefore } from './history-before.ts';

const step = { id: 'before-sync:log', fault: 'before-sync', target: 'log' };
const rows: readonly (readonly [Entry['process'], Entry['type'], string, unknown])[] = [
  ['phase', 'info', 'sweep-step', { id: 'crash-images:load' }],
  ['nemesis:pause', 'invoke', 'start', null],
  ['nemesis:pause', 'ok', 'start', null],
  [0, 'invoke', 'write', 1],
  [0, 'ok', 'write', 1],
  [0, 'invoke', 'write', 2],
  [0, 'ok', 'write', 2],
  [0, 'invoke', 'write', 3],
  [0, 'ok', 'write', 3],
  [0, 'invoke', 'write', 4],
];
const history = rows.map(([process, type, f, value], index): Entry => ({
  index,
  timeNs: index,
  process,
  type,
  f,
  value,
}));
const before = historyBefore(history, { completed: 6, invoked: 9 }, step);

test('writes that overlap the saving of an image have an unknown outcome, and later ones none', () => {
  const results = before.filter(({ f, type }) => f === 'write' && type !== 'invoke');
  expect(results.map(({ process, type, value }) => [process, type, value])).toEqual([
    [0, 'ok', 1],
    [0, 'info', 2],
    [1, 'info', 3],
  ]);
  expect(before.map(({ index }) => index)).toEqual([...before.keys()]);
});

test('the recording becomes the step at the point, and its faults end', () => {
  expect(before[0]!.value).toEqual(step);
  expect(before.at(-1)).toMatchObject({ process: 'nemesis:pause', type: 'ok', f: 'stop' });
  expect(history[0]!.value).toEqual({ id: 'crash-images:load' });
});
