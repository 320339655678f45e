import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { NodeId } from '../../src/core/model/ids.ts';
import { versionVectors } from '../patterns/version-vector/version-vector.ts';
import {
  growingSets,
  lastWrites,
  replicaObjectName,
  versionsWith,
  type VersionRules,
} from './versions.ts';

/** The state after writes of these values, each at its node and time. */
const stateOf = <State>(versions: VersionRules<State>, writes: readonly number[]): State =>
  writes.reduce(
    (state, n) => versions.write(state, n, { node: `n${n % 3}` as NodeId, time: n }),
    versions.empty,
  );

/** The part of a state that does not depend on the order of the merges. */
const toldOf = <State>(versions: VersionRules<State>, state: State): unknown => {
  const answer = versions.answer(state);
  return Array.isArray(answer) ? new Set(answer) : answer;
};

const writes = fc.array(fc.integer({ min: 1, max: 9 }), { maxLength: 4 });

describe.each([
  ['last writes', lastWrites as VersionRules<unknown>],
  ['growing sets', growingSets as VersionRules<unknown>],
])('%s', (_, versions) => {
  const merge = (one: unknown, other: unknown) => versions.merge(one, other);
  const same = (one: unknown, other: unknown) =>
    expect(toldOf(versions, one)).toEqual(toldOf(versions, other));

  test('merge to the same in any order, and any number of times', () =>
    fc.assert(
      fc.property(writes, writes, writes, (first, second, third) => {
        const [a, b, c] = [first, second, third].map((each) => stateOf(versions, each));
        same(merge(a, b), merge(b, a));
        same(merge(merge(a, b), c), merge(a, merge(b, c)));
        same(merge(merge(a, b), b), merge(a, b));
      }),
    ));

  test('a merged state covers both, and a state covers another only if merging adds nothing', () =>
    fc.assert(
      fc.property(writes, writes, (first, second) => {
        const [a, b] = [first, second].map((each) => stateOf(versions, each));
        expect(versions.covers(merge(a, b), a) && versions.covers(merge(a, b), b)).toBe(true);
        if (versions.covers(a, b)) same(merge(a, b), a);
      }),
    ));
});

test('of two writes at the same time, all replicas keep that of the same node', () => {
  const [one, other] = ['n1', 'n2'].map((node) =>
    lastWrites.write(lastWrites.empty, node, { node: node as NodeId, time: 5 }),
  ) as [typeof lastWrites.empty, typeof lastWrites.empty];
  expect(lastWrites.merge(one, other).value).toBe('n2');
  expect(lastWrites.merge(other, one).value).toBe('n2');
});

test('a register and a set of the same key have nothing in common', () => {
  expect(replicaObjectName('set', 'a/b')).not.toBe(replicaObjectName('register', 'a/b'));
  const versionsOf = versionsWith(versionVectors);
  expect(versionsOf(replicaObjectName('set', 'a/b'))).toBe(growingSets);
  expect(versionsOf(replicaObjectName('register', 'a/b'))).toBe(lastWrites);
});
