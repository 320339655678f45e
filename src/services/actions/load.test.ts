import { expect, test } from 'vitest';
import type { Entry } from '../../core/history/entry.ts';
import { limit } from '../../core/generator/limit.ts';
import { stagger } from '../../core/generator/pace.ts';
import { invocations, random, run, secondsOf } from '../../core/generator/simulation.fixture.ts';
import type { ActionsDefinition } from './define-actions.ts';
import { actionLoad, actionTrial } from './load.ts';

const actions = { book: () => {}, cancel: () => {} };

function load(mix: Partial<ActionsDefinition> = {}): Entry[] {
  const paced = stagger(random, 100, actionLoad({ actions, ...mix }, random));
  return invocations(run(limit(1000, paced), { clientThreads: 10 }));
}

const trials = (mix: Partial<ActionsDefinition> = {}): Entry[] =>
  [0, 1, 2].flatMap((n) => invocations(run(actionTrial({ actions, ...mix }, random, n))));

const burstsIn = (entries: readonly Entry[]): Entry[][] =>
  [...Map.groupBy(entries, ({ timeNs, key }) => `${timeNs} ${key}`).values()].filter(
    (same) => same.length > 1,
  );

test('ids are small positive integers, and no two actions of load and trials share one', () => {
  const ids = [...load(), ...trials()].map(({ value }) => value as number);
  expect(new Set(ids).size).toBe(1006);
  expect([Math.min(...ids), Math.max(...ids)]).toEqual([1, 1111]);
});

test('some actions start on one key at the same instant, and the rate is kept', () => {
  const entries = load();
  expect(burstsIn(entries).length).toBeGreaterThan(60);
  expect(burstsIn(entries).flat().length).toBeLessThan(400);
  expect(secondsOf(entries.at(-1)!) / 10).toBeCloseTo(1, 0.7);
});

test('the first use of every fixed key is a burst', () => {
  const first = burstsIn(load()).slice(0, 5);
  expect(first.map(([entry]) => entry!.key)).toEqual([1, 2, 3, 4, 5]);
});

test.each([
  [2, [1, 2]],
  [
    ['a', 7],
    ['a', 7],
  ],
])('keys: %j', (keys, expected) => {
  const used = [...load({ keys }), ...trials({ keys })].map(({ key }) => key);
  expect(new Set(used)).toEqual(new Set(expected));
});

test('fresh keys are soon replaced, many begin with a burst, and trials have their own', () => {
  const byKey = Map.groupBy(load({ keys: 'fresh' }), ({ key }) => key);
  expect(byKey.size).toBeGreaterThan(150);
  const raced = [...byKey.values()].filter(([a, b]) => a!.timeNs === b?.timeNs);
  expect(raced.length).toBeGreaterThan(30);
  expect(trials({ keys: 'fresh' }).filter(({ key }) => byKey.has(key))).toEqual([]);
});

test('weights change the mix, and 0 leaves an action out', () => {
  const books = (entries: Entry[]) => entries.filter(({ f }) => f === 'book').length;
  expect(books(load({ weights: { book: 9 } })) / 1000).toBeCloseTo(0.9, 1);
  expect(books([...load({ weights: { book: 0 } }), ...trials({ weights: { book: 0 } })])).toBe(0);
});
