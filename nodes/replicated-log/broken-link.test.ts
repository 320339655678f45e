import { describe, expect, test } from 'vitest';
import type { NodeId } from '../../src/core/model/ids.ts';
import { traceOf } from '../../src/core/model/trace.ts';
import { followedLeadersStay } from '../patterns/leader-and-followers/invariants.ts';
import { LogCluster } from './log-cluster.fixture.ts';

/** Breaks the link between the leader and one follower for ten seconds; returns the leaders. */
async function breakOneLink(bugs: readonly string[]) {
  const cluster = new LogCluster({ nodes: 5, seed: 1, bugs });
  const leader = await cluster.elect();
  await cluster.simulation.run(500);
  cluster.simulation.partition([leader], [cluster.others(leader)[0] as NodeId]);
  await cluster.simulation.run(10_000);
  return {
    leaders: cluster.events('leader-elected').length,
    judgement: followedLeadersStay.check(traceOf(cluster.simulation.trace)),
  };
}

describe('a broken link between the leader and one follower', () => {
  test('keeps the leader', async () => {
    const { leaders, judgement } = await breakOneLink([]);
    expect([leaders, judgement.kind]).toEqual([1, 'held']);
  });

  test('deposes it where members do not ask before an election', async () => {
    const { leaders, judgement } = await breakOneLink(['leader-and-followers/no-pre-vote']);
    expect(leaders).toBeGreaterThan(1);
    expect(judgement.kind).toBe('violated');
  });
});
