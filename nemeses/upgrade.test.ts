import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Cluster, Nodes } from '../src/core/seams/runtime.ts';
import { type NodeId, nodeIds } from '../src/core/model/ids.ts';
import { nodeVersions } from '../src/runtimes/versions.ts';
import { simulatedCluster } from '../test/support/simulated-cluster.ts';
import { firstFaults } from './drawn.fixture.ts';
import { upgrade } from './upgrade.ts';

const nodes = nodeIds(3);
const [n1, n2, n3] = nodes as [NodeId, NodeId, NodeId];
const start = (back: boolean) => ({ f: 'start', value: { order: [n2, n3, n1], back } });

let simulated: Cluster;
beforeAll(async () => {
  simulated = await simulatedCluster();
});
afterAll(() => simulated[Symbol.asyncDispose]());

/** The cluster, with two versions and a record of its restarts. */
function withVersions(more: Partial<Nodes> = {}) {
  const restarted: string[] = [];
  const versions = nodeVersions();
  const restart = (node: NodeId) => {
    restarted.push(`${node} ${versions.of(node)}`);
    return simulated.nodes.restart(node);
  };
  const cluster = { ...simulated, versions, nodes: { ...simulated.nodes, restart, ...more } };
  return { cluster, restarted };
}

describe('a rolling upgrade', () => {
  test('restarts one node after the other with the next version, and goes back', async () => {
    const { cluster, restarted } = withVersions();
    expect(await upgrade.apply(start(true), cluster)).toMatchObject({
      outcome: 'installed',
      evidence: { versions: { n1: 'next', n2: 'next', n3: 'next' } },
    });
    expect(restarted.splice(0)).toEqual(['n2 next', 'n3 next', 'n1 next']);
    expect(await upgrade.heal(cluster)).toMatchObject({ outcome: 'installed' });
    expect(restarted).toEqual(['n1 current', 'n2 current', 'n3 current']);
  });

  test('takes effect only once a node runs the next version', async () => {
    const { cluster } = withVersions();
    for (const node of nodes) await cluster.nodes.kill(node);
    const report = await upgrade.apply(start(true), cluster);
    expect(await report.measure!()).toMatchObject({ hit: false });
    await cluster.nodes.restart(n1);
    expect(await report.measure!()).toEqual({ hit: true });
    await upgrade.heal(cluster);
  });

  test('stays where it cannot go back', async () => {
    const { cluster, restarted } = withVersions();
    await upgrade.apply(start(false), cluster);
    restarted.splice(0);
    expect(await upgrade.heal(cluster)).toMatchObject({
      outcome: 'installed',
      evidence: { versions: { n1: 'next' } },
    });
    expect(restarted).toEqual([]);
  });

  test('stops at the first node that does not start', async () => {
    const { cluster } = withVersions({ restart: () => Promise.reject(new Error('too old')) });
    expect(await upgrade.apply(start(true), cluster)).toMatchObject({
      outcome: 'indeterminate',
      evidence: {
        versions: { n1: 'current', n2: 'next', n3: 'current' },
        failures: ['too old'],
      },
    });
    await simulated.nodes.restart(n2);
  });
});

test('upgrade.back=no upgrades once', () => {
  expect(firstFaults(upgrade, 's', { 'upgrade.back': 'no' })).toHaveLength(1);
  expect(firstFaults(upgrade, 's').length).toBeGreaterThan(1);
  expect(() => firstFaults(upgrade, 's', { 'upgrade.back': 'yes,no' })).toThrow(/either yes or no/);
});
