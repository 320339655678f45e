import { expect, test } from 'vitest';
import { verdictOf } from '../claims/reference.fixture.ts';
import { historyFrom } from '../linearizability/histories.fixture.ts';

const add = ['0 invoke add 5', '0 ok add 5'];
const read = (process: number, value: number) => [
  `${process} invoke read`,
  `${process} ok read ${value}`,
];
const final = ['phase info final-reads'];
const eventual = { eventual: true };
const tooLow = 'invalid (safety): counter-too-low';

test.each([
  ['a client catches up', [add, read(1, 0), read(1, 5)], 'valid'],
  ['one client never does', [add, read(1, 0), read(2, 5)], tooLow],
  ['increments follow the stale read', [add, read(1, 0), add, read(2, 10)], 'valid'],
  ['the final read is lost', [add, read(1, 0), ['1 invoke read'], read(2, 5)], 'valid'],
  ['a run ends before it settles', [['phase info load'], add, read(1, 0)], 'unknown (vacuous)'],
  ['a run ends with a lagging node', [add, final, read(1, 0), read(2, 5)], tooLow],
  ['no final read of a run succeeds', [add, read(1, 0), final], 'unknown (vacuous)'],
])('an eventual counter is judged by its last reads: %s', async (_, steps, verdict) => {
  expect(await verdictOf('counter', steps.flat(), eventual)).toBe(verdict);
});

test.each([
  [4, 'valid'],
  [2, tooLow],
])('only reads after a pause at entry %i are final', async (pauseAt, verdict) => {
  const history = historyFrom([...add, ...read(1, 0), ...read(2, 5)]);
  const entries = Array.from(history.entries, (entry, at) => ({
    ...entry,
    timeNs: at < pauseAt ? at : 1e10 + at,
  }));
  expect(await verdictOf('counter', { ...history, entries }, eventual)).toBe(verdict);
});
