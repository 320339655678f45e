/** The matrix of promises has no empty cell. `promise-cells-*` run its stores. */
import { expect, test } from 'vitest';
import { store } from '../bench/verdicts/programs/liars/system.ts';
import { decidedLevels } from '../checkers/isolation/levels/levels.ts';
import { promiseDefinitions } from '../src/core/promises/registry.ts';
import type { Workload } from '../src/core/seams/workload.ts';
import { workloads } from '../workloads/registry.ts';
import { rows } from './promises/matrix.ts';
import { storesOfPromises } from './promises/stores.ts';

test.for(rows)('$text has a keeper, a liar, and a workload that may earn it', (row) => {
  expect(row.stores?.liars.length).toBeGreaterThan(0);
  expect(row.stores?.liars).not.toContainEqual(row.stores?.keeper);
  expect(row.workloads).not.toEqual([]);
});

test('every pair of stores belongs to a promise', () => {
  expect(Object.keys(storesOfPromises).toSorted()).toEqual(rows.map(({ text }) => text).toSorted());
});

test.for(Object.entries(promiseDefinitions))('each word of %s is a sample', ([, definition]) => {
  const { words = [], samples, disclaimer } = definition;
  expect([...samples, disclaimer]).toEqual(expect.arrayContaining([...words]));
  expect(samples.filter((value) => !definition.accepts(value))).toEqual([]);
});

test('a system can promise each isolation level that the checkers decide', () => {
  expect(promiseDefinitions.isolation.words!.toSorted()).toEqual(decidedLevels.toSorted());
});

test.for(Object.values<Workload>(workloads))('the stores have the calls of $name', ({ calls }) => {
  const needed = Object.entries(calls).flatMap(([name, { optional }]) => (optional ? [] : name));
  expect(store.offers).toEqual(expect.arrayContaining(needed));
});
