import { expect, test } from 'vitest';
import { LogCluster } from './log-cluster.fixture.ts';

/** Restarts the leader once its peers' backoff has reached its limit; returns whom it suspects. */
async function suspectedAfterRestart(seed: number, peersDown: number) {
  const options = { 'peer-heartbeat-ms': '50', 'peer-timeout-ms': '120' };
  const cluster = new LogCluster({ nodes: 3, seed, options });
  const leader = await cluster.elect();
  const down = cluster.others(leader).slice(0, peersDown);
  for (const node of [leader, ...down]) cluster.simulation.kill(node);
  await cluster.simulation.run(1500);
  const before = cluster.events('node-suspected').length;
  cluster.simulation.start(leader);
  await cluster.simulation.run(1100);
  const events = cluster.events('node-suspected').slice(before);
  return { down, suspected: events.filter(({ node }) => node === leader).map(({ peer }) => peer) };
}

test.each([1, 4])(
  'a restarted node does not suspect peers that are still reconnecting (seed %i)',
  async (seed) => {
    expect((await suspectedAfterRestart(seed, 0)).suspected).toEqual([]);
  },
);

test('a restarted node suspects a peer that is down', async () => {
  const { down, suspected } = await suspectedAfterRestart(1, 1);
  expect(suspected).toEqual(down);
});
