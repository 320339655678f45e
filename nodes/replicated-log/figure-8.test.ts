import { describe, expect, test } from 'vitest';
import { committedEntriesAgree } from '../patterns/high-water-mark/invariants.ts';
import type { NodeId } from '../../src/core/model/ids.ts';
import { traceOf } from '../../src/core/model/trace.ts';
import { LogCluster } from './log-cluster.fixture.ts';

const never = new AbortController().signal;

/**
 * Figure 8 of the Raft paper, in a cluster of five: a leader copies an entry of an older generation
 * to a quorum, and is cut off before it copies an entry of its own; the next leader is a member
 * whose entry at that index is newer.
 */
async function playFigure8(bugs: readonly string[]) {
  const options = { 'batch-entries-max': '1' };
  const cluster = new LogCluster({ nodes: 5, seed: 1, bugs, options });
  const { simulation, ids } = cluster;
  const a = await cluster.elect();
  await simulation.run(1000);
  const b = cluster.others(a)[0]!;
  const session = await cluster.session(a);

  // Only A and B receive A's entry.
  simulation.partition([a, b], cluster.others(a, b));
  session.put('key', 'old', never).catch(() => {});
  await simulation.run(50);
  const { index } = cluster.events('entry-appended').at(-1)!;

  // E is elected by the others, and cut off before any of them receives its first entry, which has
  // the same index.
  await simulation.runUntil(() => cluster.events('leader-elected').length === 2, 10_000);
  const e = cluster.events('leader-elected')[1]!.node;
  simulation.partition([e], cluster.others(e));

  // A or B leads again, and copies the old entry to one of the others; its own entry never gets
  // there.
  const others = cluster.others(a, b, e);
  simulation.heal([a, b], others);
  const isBrought = (): boolean =>
    cluster
      .events('entry-appended')
      .some((one) => one.index === index && others.includes(one.node));
  await simulation.runUntil(isBrought, 20_000);
  const again = cluster.leader() as NodeId;
  for (const to of others) simulation.network.cut(again, to);
  await simulation.run(5);

  // E leads next, with the votes of the others.
  simulation.partition([a, b], others);
  simulation.heal([e], others);
  await simulation.run(5000);
  simulation.heal(ids, ids);
  await simulation.run(2000);
  return { leaders: cluster.events('leader-elected').map(({ node }) => node), a, b, e, simulation };
}

describe('figure 8', () => {
  test('an older entry on a quorum is not shown, so its loss is none', async () => {
    const { leaders, a, b, e, simulation } = await playFigure8([]);
    expect([a, b]).toContain(leaders[2]);
    expect(leaders[3]).toBe(e);
    expect(committedEntriesAgree.check(traceOf(simulation.trace)).kind).toBe('held');
  });

  test('commit-older-generation shows it, and it is overwritten', async () => {
    const { simulation } = await playFigure8(['high-water-mark/commit-older-generation']);
    expect(committedEntriesAgree.check(traceOf(simulation.trace)).kind).toBe('violated');
  });
});
