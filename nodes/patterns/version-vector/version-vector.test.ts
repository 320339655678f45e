import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { WallTimeMs } from '../../../src/core/time.ts';
import { clusterAfter, numberMax } from './cluster.fixture.ts';
import { versionVectorBugs } from './bugs.ts';
import {
  type Siblings,
  type VersionVector,
  versionVectors,
  type VersionVectors,
} from './version-vector.ts';

const { empty, merge, write, covers } = versionVectors;
const at = (node: string, seen: VersionVector = {}) => ({ node, seen });
const valuesOf = ({ versions }: Siblings) => versions.map(({ value }) => value);
const inOrder = (values: readonly unknown[]) => values.toSorted((a, b) => Number(a) - Number(b));

const tapes = fc.array(fc.nat({ max: numberMax }), { maxLength: 40 });
/** Three states of one key that can exist at the same time. */
const states = tapes.map((tape) => clusterAfter(tape).replicas.map(({ state }) => state));

describe('a write', () => {
  test('replaces what its client had read, at whichever replica', () => {
    const first = write(empty, 'x', at('n1'));
    expect(valuesOf(write(first, 'y', at('n1', first.seen)))).toEqual(['y']);
    const elsewhere = write(empty, 'y', at('n2', first.seen));
    expect(valuesOf(merge(elsewhere, first))).toEqual(['y']);
  });

  test('leaves what its client had not read beside it', () => {
    const first = write(empty, 'x', at('n1'));
    const both = write(first, 'y', at('n1'));
    expect(valuesOf(both)).toEqual(['x', 'y']);
    expect(valuesOf(write(both, 'z', at('n1', first.seen)))).toEqual(['y', 'z']);
    expect(valuesOf(merge(first, write(empty, 'y', at('n2'))))).toEqual(['x', 'y']);
  });

  test('of null deletes what its client had read and nothing else, and that stays deleted', () => {
    const first = write(empty, 'x', at('n1'));
    const both = write(first, 'y', at('n2'));
    const deleted = write(both, null, at('n3', first.seen));
    expect(valuesOf(deleted)).toEqual(['y']);
    expect(valuesOf(merge(deleted, first))).toEqual(['y']);
  });
});

describe('merging', () => {
  test('gives the same in any order and any number of times', async () => {
    await fc.assert(
      fc.property(states, ([a, b, c]) => {
        expect(merge(a!, b!)).toEqual(merge(b!, a!));
        expect(merge(a!, merge(b!, c!))).toEqual(merge(merge(a!, b!), c!));
        expect(merge(a!, a!)).toEqual(a);
        expect(merge(merge(a!, b!), b!)).toEqual(merge(a!, b!));
      }),
    );
  });

  test('changes nothing exactly where one state covers the other', async () => {
    await fc.assert(
      fc.property(states, ([a, b]) => {
        const isUnchanged = JSON.stringify(merge(a!, b!)) === JSON.stringify(merge(a!, a!));
        expect(covers(a!, b!)).toBe(isUnchanged);
      }),
    );
  });
});

/** Whether replicas show every write that they have and that no other had seen, and no more. */
const isRight = (versions: VersionVectors) => (tape: readonly number[]) => {
  const cluster = clusterAfter(tape, versions);
  return cluster.replicas.every(
    ({ state, known }) =>
      inOrder(valuesOf(state)).join() === inOrder(cluster.expected(known)).join(),
  );
};

test('replicas show every write that they know of and that no other had seen, and no more', async () => {
  await fc.assert(fc.property(tapes, isRight(versionVectors)), { numRuns: 300 });
});

test.each(Object.entries(versionVectorBugs))('with %s they do not', async (_, bug) => {
  // The clock advances by two seconds with each reading.
  let nowMs = 0;
  const versions = bug.part({ wallNow: () => (nowMs += 2000) as WallTimeMs });
  const search = { seed: 1, numRuns: 10_000, endOnFailure: true };
  await expect(fc.assert(fc.property(tapes, isRight(versions)), search)).rejects.toThrow(
    'Property failed',
  );
});
