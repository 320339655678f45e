import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { linkName, nodeIds } from '../src/core/model/ids.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import { simulatedCluster } from '../test/support/simulated-cluster.ts';
import { firstFaults } from './drawn.fixture.ts';
import { linksBetween, readGroups } from './partition-groups.ts';
import { partition } from './partition.ts';

const nodes = nodeIds(5);
const cut = (text: string): string[] =>
  linksBetween(readGroups(text, { nodes }), nodes)
    .filter(({ from, to }) => from < to)
    .map(linkName)
    .toSorted();

describe('named groups', () => {
  test('are cut from each other and whole in themselves', () => {
    expect(cut('n1,n2/n3,n4,n5')).toEqual(['n1→n3', 'n1→n4', 'n1→n5', 'n2→n3', 'n2→n4', 'n2→n5']);
  });

  test('leave a node alone that is in none, and may be more than two', () => {
    expect(cut('n1,n2/n3,n4')).toEqual(cut('n1,n2/n3,n4/n5'));
    expect(cut('n1,n2/n3,n4')).toHaveLength(8);
    expect(cut('n1/n2')).toHaveLength(10);
  });

  test.each([
    ['n1,n2/n3,n9', 'unknown node "n9"'],
    ['n1,n2/n2,n3', 'n2 is named twice'],
    ['n1,n2', 'n1,n2 has only one group'],
    ['n1,n2/', 'n1,n2/ has an empty name'],
  ])('%s is refused before anything starts', (text, why) => {
    expect(() => firstFaults(partition, 1, { 'partition.groups': text })).toThrow(
      `option partition.groups: ${why}`,
    );
  });

  test('are refused beside a shape', () => {
    const options = { 'partition.groups': 'n1/n2', 'partition.shape': 'one' };
    expect(() => firstFaults(partition, 1, options)).toThrow('partition.shape');
  });
});

describe('a partition into named groups', () => {
  let cluster: Cluster;
  beforeEach(async () => {
    cluster = await simulatedCluster();
  });
  afterEach(() => cluster[Symbol.asyncDispose]());

  test('is the same in every fault, and cuts these links', async () => {
    const faults = firstFaults(partition, 1, { 'partition.groups': 'n1,n2/n3' });
    expect(new Set(faults.map((fault) => (fault as { groups: unknown }).groups))).toEqual(
      new Set([[['n1', 'n2'], ['n3']]]),
    );
    const value = { groups: [['n1', 'n2'], ['n3']], mode: 'blackhole', order: nodeIds(3) };
    expect(await partition.apply({ f: 'start', value }, cluster)).toMatchObject({
      outcome: 'installed',
      evidence: { cut: ['n1→n3', 'n2→n3', 'n3→n1', 'n3→n2'], leaking: [] },
    });
  });
});
