import { expect, test } from 'vitest';
import type { Link, NodeId } from '../src/core/model/ids.ts';
import { topologyOf } from '../src/core/model/topology.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import { role } from '../test/support/shop-roles.ts';
import { resolveSplit } from './partition-roles.ts';

const topology = topologyOf({
  nodes: 3,
  roles: [role('locks'), role('worker', { count: 3, hasPeers: true, replicated: true })],
});
const order = topology.roles[1]!.nodes;

/** Every worker calls `locks`, and `worker-2` leads. */
function workers({ talkToEachOther }: { readonly talkToEachOther: boolean }): Cluster {
  const links = {
    all: topology.links,
    wasUsed: async ({ to }: Link) => to === 'locks' || talkToEachOther,
  };
  const nodes = {
    ids: topology.nodes,
    state: async () => 'running',
    status: async () => ({ leader: 'worker-2' as NodeId, generation: 1 }),
  };
  return { topology, links, nodes } as unknown as Cluster;
}

const drawn = { shape: 'leader-in-minority', role: 'worker', order } as const;

test('a leader whose peers never talk to it is cut from the role that elected it', async () => {
  const { sides } = await resolveSplit(drawn, workers({ talkToEachOther: false }), 'blackhole');
  expect(sides).toEqual([['worker-2'], ['locks', 'worker-1', 'worker-3']]);
});

test('a leader whose peers talk to it keeps its links to other roles', async () => {
  expect(await resolveSplit(drawn, workers({ talkToEachOther: true }), 'blackhole')).toEqual(drawn);
});
