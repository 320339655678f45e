import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Cluster } from '../src/core/seams/runtime.ts';
import { nodeIds } from '../src/core/model/ids.ts';
import { simulatedCluster } from '../test/support/simulated-cluster.ts';
import { firstFaults } from './drawn.fixture.ts';
import { kill } from './kill.ts';

const nodes = nodeIds(3);
const emptying = {
  f: 'start',
  value: { target: 'one', order: nodes, disk: 'empty' },
};

describe('a killed node that comes back without its data', () => {
  let cluster: Cluster;
  beforeAll(async () => {
    cluster = await simulatedCluster();
  });
  afterAll(() => cluster[Symbol.asyncDispose]());

  test('is one, while all others have theirs', async () => {
    expect(await kill.apply(emptying, cluster)).toMatchObject({
      outcome: 'installed',
      evidence: { struck: { n1: { disk: 'emptied' } }, after: { n1: 'dead' } },
    });
    const next = { ...emptying, value: { ...emptying.value, order: nodes.toReversed() } };
    expect(await kill.apply(next, cluster)).toMatchObject({ outcome: 'skipped' });
    expect(await cluster.nodes.state(nodes[2]!)).toBe('running');
    expect(await kill.heal(cluster)).toMatchObject({ outcome: 'installed' });
  });
});

describe('kill.disk', () => {
  const targets = (options: Readonly<Record<string, string>>) =>
    firstFaults(kill, 's', options) as readonly { target: string; disk?: string }[];

  test('is kept by default', () => {
    for (const fault of targets({})) expect(fault).not.toHaveProperty('disk');
    expect(targets({ 'kill.disk': 'kept' })).toEqual(targets({}));
  });

  test('empty hits one node at a time', () => {
    for (const { target, disk } of targets({ 'kill.disk': 'empty' })) {
      expect(disk).toBe('empty');
      expect(['one', 'leader']).toContain(target);
    }
  });

  test.each([
    [{ 'kill.disk': 'empty', 'kill.target': 'minority' }, /targets one node at a time/],
    [{ 'kill.disk': 'kept,empty' }, /either kept or empty/],
    [{ 'kill.disk': 'emtpy' }, /emtpy is not known/],
  ])('%j is refused', (options, message) => {
    expect(() => targets(options)).toThrow(message);
  });
});
