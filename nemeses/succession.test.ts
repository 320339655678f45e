import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { nodeIds } from '../src/core/model/ids.ts';
import type { FaultReport } from '../src/core/seams/nemesis.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import type { NodeStatus } from '../src/core/seams/system.ts';
import { simulatedCluster } from '../test/support/simulated-cluster.ts';
import { succession } from './succession.ts';

const nodes = nodeIds(5);

interface Evidence {
  readonly leader: string;
  readonly generation: number;
  readonly outcome: FaultReport['outcome'];
}

let cluster: Cluster;
beforeAll(async () => {
  cluster = await simulatedCluster({ nodes, seed: 'succession' });
});
afterAll(() => cluster[Symbol.asyncDispose]());

const start = (value: object) => succession.apply({ f: 'start', value }, cluster);

describe('succession', () => {
  test('cuts off one leader after the other, each of a newer generation, and heals', async () => {
    const value = { termsMs: [5, 50, 5], withFollower: [false, true, false], order: nodes };
    const { outcome, evidence } = await start(value);
    const terms = evidence as readonly Evidence[];
    expect(outcome).toBe('installed');
    expect(terms.map((term) => term.outcome)).toEqual(['installed', 'installed', 'installed']);
    const generations = terms.map(({ generation }) => generation);
    expect(generations).toEqual([...new Set(generations)].toSorted((a, b) => a - b));
    for (const [n, { leader }] of terms.entries())
      if (n > 0) expect(leader).not.toBe(terms[n - 1]!.leader);

    expect((await succession.heal(cluster)).outcome).toBe('installed');
    const probes = await Promise.all(
      cluster.links.all.map((link) => cluster.links.probe(link, 500)),
    );
    expect(probes.every(({ forward }) => forward === 'open')).toBe(true);
  });

  test('is skipped if no node leads', async () => {
    for (const node of nodes) await cluster.nodes.kill(node);
    const value = { termsMs: [5], withFollower: [false], order: nodes };
    expect((await start(value)).outcome).toBe('skipped');
    for (const node of nodes) await cluster.nodes.restart(node);
  });
});

describe('in a system without generations', () => {
  type Report = (status: NodeStatus) => NodeStatus;

  /** The true generation of each node that was cut off, or undefined for one that did not lead. */
  async function generationsHit(
    report: Report,
    fields: object = {},
  ): Promise<(number | undefined)[]> {
    await using real = await simulatedCluster({ nodes, seed: 'no-generations' });
    const led = new Map<string, Set<number>>();
    const status: Cluster['nodes']['status'] = async (node) => {
      const known = await real.nodes.status(node);
      if (known?.role === 'leader')
        led.set(node, (led.get(node) ?? new Set<number>()).add(known.generation));
      return known && report({ ...known, generation: 0 });
    };
    const terms = { termsMs: [100, 5, 30], withFollower: [false, false, false], order: nodes };
    const value = { ...terms, mayLackGenerations: true, comparesClaims: true, ...fields };
    const { evidence } = await succession.apply(
      { f: 'start', value },
      { ...real, nodes: { ...real.nodes, status } },
    );
    const unused = new Map(Array.from(led, ([node, generations]) => [node, [...generations]]));
    return (evidence as readonly Evidence[]).map(({ leader }) => unused.get(leader)?.shift());
  }

  test.each<[string, Report]>([
    ['every node names the leader', (status) => status],
    [
      'only the leader names itself',
      (status) => (status.role === 'leader' ? status : { ...status, leader: undefined }),
    ],
    [
      'a follower believes that it leads',
      (status) =>
        status.node === nodes[0] ? { ...status, role: 'leader', leader: status.node } : status,
    ],
  ])('cuts off three true leaders if %s', async (_, report) => {
    const generations = await generationsHit(report);
    expect(generations).not.toContain(undefined);
    expect(new Set(generations).size).toBe(3);
  });

  test('finds no second leader without mayLackGenerations', async () => {
    expect(await generationsHit((status) => status, { mayLackGenerations: false })).toHaveLength(1);
  });
});
