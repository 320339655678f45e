import { expect, test } from 'vitest';
import type { NodeId } from '../../../src/core/model/ids.ts';
import { partitionAt, withPartition, type PartitionMap } from './partition-map.ts';

const [n1, n2] = ['n1', 'n2'] as NodeId[] as [NodeId, NodeId];
const map: PartitionMap = [
  { start: 'c', owner: n1 },
  { start: 'm', owner: n2 },
];

test('a partition reaches from its start up to the next start', () => {
  const ownerOf = (place: string) => partitionAt(map, place)?.owner;
  expect(['c', 'lzz', 'm', 'zz'].map(ownerOf)).toEqual([n1, n1, n2, n2]);
});

test('what is before the first start is in no partition', () => {
  expect(partitionAt(map, 'bzz')).toBeUndefined();
  expect(partitionAt([], 'c')).toBeUndefined();
});

test('a new start divides a partition, and a known one replaces it', () => {
  const divided = withPartition(map, { start: 'f', owner: n2 });
  expect(divided.map(({ start }) => start)).toEqual(['c', 'f', 'm']);
  expect(withPartition(map, { start: 'c', owner: n2 })).toEqual([
    { start: 'c', owner: n2 },
    map[1],
  ]);
});
