import { describe, expect, test } from 'vitest';
import { type NodeId, nodeIds } from '../src/core/model/ids.ts';
import type { Nodes } from '../src/core/seams/runtime.ts';
import { topologyOf } from '../src/core/model/topology.ts';
import { simulatedCluster } from '../test/support/simulated-cluster.ts';
import { firstFaults } from './drawn.fixture.ts';
import { restart } from './restart.ts';

const [n1, n2, n3] = nodeIds(3) as [NodeId, NodeId, NodeId];
const start = { f: 'start', value: { order: [n2, n3, n1] } };

describe('a roll', () => {
  test('signals each node only when all others respond, and causes no unexpected exit', async () => {
    await using cluster = await simulatedCluster();
    const { nodes } = cluster;
    const [signalled, exits]: [string[], string[]] = [[], []];
    nodes.onUnexpectedExit((node) => void exits.push(node));
    const terminate: Nodes['terminate'] = async (node) => {
      const answers = await Promise.all(nodes.ids.map((each) => nodes.status(each)));
      signalled.push(`${node} with ${answers.filter(Boolean).length} up`);
      return nodes.terminate(node);
    };
    const report = await restart.apply(start, { ...cluster, nodes: { ...nodes, terminate } });
    expect(signalled).toEqual(['n2 with 3 up', 'n3 with 3 up', 'n1 with 3 up']);
    expect(report).toMatchObject({
      outcome: 'installed',
      evidence: { shutdowns: { n1: { signal: 'SIGTERM', endedBy: 'itself', how: 'SIGTERM' } } },
    });
    expect(exits).toEqual([]);
  });

  test('leaves dead and paused nodes to their nemeses, also when it heals', async () => {
    await using cluster = await simulatedCluster();
    await Promise.all([cluster.nodes.kill(n1), cluster.nodes.kill(n2), cluster.nodes.pause(n3)]);
    expect(await restart.apply(start, cluster)).toMatchObject({ outcome: 'skipped' });
    await restart.heal(cluster);
    expect(await cluster.nodes.state(n1)).toBe('dead');
  });

  test('stops at a node that does not start, and tries again when it heals', async () => {
    await using simulated = await simulatedCluster();
    const nodes = {
      ...simulated.nodes,
      restart: (() => Promise.reject(new Error('no'))) as Nodes['restart'],
    };
    const cluster = { ...simulated, nodes };
    const { outcome, evidence } = await restart.apply(start, cluster);
    expect({ outcome, evidence }).toEqual({
      outcome: 'indeterminate',
      evidence: { shutdowns: { n2: expect.anything() }, duringStart: true, failures: ['no'] },
    });
    expect(await restart.heal(cluster)).toMatchObject({ outcome: 'indeterminate' });
    nodes.restart = (node) => simulated.nodes.restart(node);
    expect(await restart.heal(cluster)).toMatchObject({ outcome: 'installed' });
    expect(await nodes.state(n2)).toBe('running');
  });
});

describe('what is drawn', () => {
  const role = { listens: true, hasPeers: true, servesClients: true, faults: true, job: false };
  const roles = [
    { ...role, name: 'api', count: 2 },
    { ...role, name: 'db', count: 1 },
  ];
  const topology = topologyOf({ nodes: 1, roles });
  const struck = (readyMade: readonly string[], options = {}) => {
    const layout = { nodes: topology.nodes, topology, readyMade };
    const [first] = firstFaults(restart, 1, options, false, layout) as { order: string[] }[];
    return first!.order.toSorted();
  };

  test('spares ready-made roles, unless they are named or there is no other', () => {
    expect(struck(['db'])).toEqual(['api-1', 'api-2']);
    expect(struck(['db'], { 'restart.target': 'db,api-2' })).toEqual(['api-2', 'db']);
    expect(struck(['api', 'db'])).toEqual(['api-1', 'api-2', 'db']);
  });

  test.each(['', '-1', '5s', '31', '1,2'])('refuses a grace period of %j', (grace) => {
    expect(() => firstFaults(restart, 1, { 'restart.grace': grace })).toThrow(/from 0 to 30/);
  });
});
