import { describe, expect, test } from 'vitest';
import { nodeIds, type NodeId } from '../../src/core/model/ids.ts';
import { partitionCluster } from './partition-cluster.fixture.ts';
import { openClusterSession } from './session.ts';

const signal = new AbortController().signal;

describe('a client of a core node', () => {
  async function clientOf(node: NodeId) {
    const { simulation, ids, keys } = await partitionCluster();
    const cluster = {
      node,
      members: nodeIds(6),
      envOf: (id: NodeId) => simulation.clientEnv(id),
    };
    const session = await simulation.settle(openClusterSession('c', cluster), 5000);
    return { simulation, ids, keys, session };
  }

  test('is served by a data node', async () => {
    const { simulation, ids, keys, session } = await clientOf(nodeIds(2)[1]!);
    await simulation.settle(session.put(keys[0], 1, signal), 5000);
    expect(await simulation.settle(session.get(keys[0], signal), 5000)).toBe(1);
    expect(session.answeredBy).toBe(ids[1]);
  });

  test('cannot make its node leave, nor the one that serves it', async () => {
    const { session } = await clientOf(nodeIds(1)[0]!);
    await expect(session['leave-cluster'](signal)).rejects.toMatchObject({ code: 'bad-request' });
  });
});
