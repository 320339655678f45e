import { expect, test } from 'vitest';
import { gossip } from '../nodes/gossip/system.ts';
import { nodeIds } from '../src/core/model/ids.ts';
import { nsPerSecond, sleep } from '../src/core/time.ts';
import { simulatedCluster } from '../test/support/simulated-cluster.ts';
import { membership } from './membership.ts';

const nodes = nodeIds(3);
const [n1, n2] = nodes;

test('a node takes its leave of the others before it is stopped, and joins them again', async () => {
  await using cluster = await simulatedCluster({ system: gossip, nodes, seed: 'membership' });
  const membersOf = async () => (await cluster.nodes.status(n2!))?.generation;
  const start = { f: 'start', value: { target: 'one', order: nodes } };
  expect(await membership.apply(start, cluster)).toMatchObject({
    outcome: 'installed',
    evidence: { after: { n1: 'dead' }, struck: { n1: { leave: 'answered' } } },
  });
  expect(cluster.events).toContainEqual(
    expect.objectContaining({ event: 'member-state', node: n2, member: n1, state: 'left' }),
  );
  expect(await membersOf()).toBe(2);

  expect(await membership.heal(cluster)).toMatchObject({ outcome: 'installed' });
  await sleep(cluster.clock, 2 * nsPerSecond);
  expect(await membersOf()).toBe(3);
});

test('a node that cannot be asked to leave is stopped anyway, and the evidence says why', async () => {
  await using cluster = await simulatedCluster({ system: gossip, nodes, seed: 'membership' });
  await cluster.links.install({ from: 'clients', to: n1! }, { kind: 'blackhole' });
  const start = { f: 'start', value: { target: 'one', order: nodes } };
  expect(await membership.apply(start, cluster)).toMatchObject({
    outcome: 'installed',
    evidence: { after: { n1: 'dead' }, struck: { n1: { leave: expect.stringContaining(' ') } } },
  });
});
