import { expect, test } from 'vitest';
import type { NodeId } from '../../../core/model/ids.ts';
import { topologyOf } from '../../../core/model/topology.ts';
import { spareNodes } from './majorities.ts';

const nodesOf = (nodes: number): readonly NodeId[] => topologyOf({ nodes }).nodes;

test.each([1, 2, 3, 4, 5, 7])('of %i nodes, a majority with the suspect remains', (count) => {
  const nodes = nodesOf(count);
  for (const suspect of nodes)
    for (let turn = 0; turn < count; turn++) {
      const spare = new Set(spareNodes([{ nodes }], suspect, turn));
      expect(spare).not.toContain(suspect);
      expect(count - spare.size).toBe(Math.floor(count / 2) + 1);
    }
});

test('the other nodes take turns', () => {
  const roles = [{ nodes: nodesOf(3) }];
  expect([0, 1, 2].map((turn) => spareNodes(roles, nodesOf(3)[1]!, turn))).toEqual([
    ['n1'],
    ['n3'],
    ['n1'],
  ]);
});
