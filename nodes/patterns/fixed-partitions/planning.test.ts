import { describe, expect, test } from 'vitest';
import { nodeId, type NodeId } from '../../../src/core/model/ids.ts';
import type { Assigned, Reassignment } from './assigned.ts';
import { movesToJoin, movesToLeave } from './planning.ts';

const [n4, n5, n6] = [nodeId(4), nodeId(5), nodeId(6)] as const;

/** Partitions 0, 1, 2 … of these owners. */
const mapOf = (...owners: readonly NodeId[]): readonly Assigned[] =>
  owners.map((owner, number) => ({ start: String(number), change: 1, owner }));

const words = ({ from, owner, to }: Reassignment) => `${from.start}: ${owner}>${to}`;

describe('a node that joins', () => {
  test('gets its share, each partition from whoever has most', () => {
    const moves = movesToJoin(mapOf(n4, n5, n4, n5, n4, n4), n6);
    expect(moves.map(words)).toEqual(['5: n4>n6', '4: n4>n6']);
  });

  test('asks for nothing when it has its share, or is to get it', () => {
    expect(movesToJoin(mapOf(n4, n5, n6, n4), n6)).toEqual([]);
    const [first, ...others] = mapOf(n4, n5, n4, n5);
    expect(movesToJoin([{ ...first!, to: n6 }, ...others], n6)).toEqual([]);
  });

  test('leaves a partition alone that moves already', () => {
    const [last, ...others] = mapOf(n4, n4, n4, n4).toReversed();
    const map = [...others.toReversed(), { ...last!, to: n5 }];
    expect(movesToJoin(map, n6).map(words)).toEqual(['2: n4>n6']);
  });
});

describe('a node that leaves', () => {
  test('deals its partitions to the others, and to another one each time', () => {
    const map = mapOf(n4, n4, n5, n6);
    expect(movesToLeave(map, n4, 0).map(words)).toEqual(['0: n4>n5', '1: n4>n6']);
    expect(movesToLeave(map, n4, 1).map(words)).toEqual(['0: n4>n6', '1: n4>n5']);
  });

  test('keeps them when there is no other node', () => {
    expect(movesToLeave(mapOf(n4, n4), n4, 0)).toEqual([]);
  });
});
