import { fc, test as property } from '@fast-check/vitest';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { clientsHost, type NodeId, nodeIds } from '../src/core/model/ids.ts';
import type { Nemesis } from '../src/core/seams/nemesis.ts';
import type { Cluster, LinkFault, Links } from '../src/core/seams/runtime.ts';
import { simulatedCluster } from '../test/support/simulated-cluster.ts';
import { firstFaults } from './drawn.fixture.ts';
import { flakyLink } from './flaky-link.ts';
import type { LinkTargetName } from './link-targets.ts';
import { narrowLink } from './narrow-link.ts';
import { partition } from './partition.ts';
import { slowLink } from './slow-link.ts';

const nodes = nodeIds(3);
const [n1, n2] = nodes as [NodeId, NodeId];

let cluster: Cluster;
beforeEach(async () => {
  cluster = await simulatedCluster();
});
afterEach(() => cluster[Symbol.asyncDispose]());

const start = (fault: LinkFault, target: LinkTargetName = 'all') => ({
  f: 'start',
  value: { ...fault, target, order: nodes },
});

const withLinks = (changed: Partial<Links>): Cluster => ({
  ...cluster,
  links: { ...cluster.links, ...changed },
});

const faults: [string, Nemesis, LinkFault][] = [
  ['slow-link', slowLink, { kind: 'delay', latencyMs: 100, jitterMs: 20 }],
  ['narrow-link', narrowLink, { kind: 'limit', kilobytesPerSec: 3 }],
  ['flaky-link', flakyLink, { kind: 'break', afterBytes: 2000 }],
];

describe.each(faults)('%s', (_, nemesis, fault) => {
  test('is proved on every link, and healed', async () => {
    expect(await nemesis.apply(start(fault), cluster)).toMatchObject({
      outcome: 'installed',
      evidence: { links: { length: 9 }, unaffected: [], failures: [] },
    });
    for (let times = 0; times < 2; times++)
      expect(await nemesis.heal(cluster)).toMatchObject({
        outcome: 'installed',
        evidence: { probes: { 'open/open': 9 }, broken: [] },
      });
  });

  test('is indeterminate where a probe finds a link as good as ever', async () => {
    const deaf = withLinks({ install: async () => {} });
    expect(await nemesis.apply(start(fault, 'clients'), deaf)).toMatchObject({
      outcome: 'indeterminate',
      evidence: { unaffected: ['clients→n1', 'clients→n2', 'clients→n3'] },
    });
  });

  test('stays when a partition is healed, and leaves a partition alone when it is healed itself', async () => {
    await partition.apply(
      { f: 'start', value: { shape: 'one', mode: 'blackhole', order: nodes } },
      cluster,
    );
    await nemesis.apply(start(fault), cluster);
    expect(await nemesis.heal(cluster)).toMatchObject({ outcome: 'installed' });
    expect(await cluster.links.probe({ from: n1, to: n2 }, 400)).toMatchObject({
      forward: 'silent',
    });
    await nemesis.apply(start(fault), cluster);
    expect(await partition.heal(cluster)).toMatchObject({ outcome: 'installed' });
    expect(await nemesis.apply(start(fault), withLinks({ install: async () => {} }))).toMatchObject(
      { outcome: 'installed' },
    );
  });
});

test('connections that still break are not healed', async () => {
  await flakyLink.apply(start({ kind: 'break', afterBytes: 2000 }, 'clients'), cluster);
  expect(await flakyLink.heal(withLinks({ healAll: async () => {} }))).toMatchObject({
    outcome: 'indeterminate',
    evidence: { broken: ['clients→n1', 'clients→n2', 'clients→n3'] },
  });
});

test.each<[LinkTargetName, string[]]>([
  ['peers', ['n1→n2', 'n1→n3', 'n2→n1', 'n2→n3', 'n3→n1', 'n3→n2']],
  ['clients', ['clients→n1', 'clients→n2', 'clients→n3']],
  ['one', ['n1→n2', 'n1→n3', 'n2→n1', 'n3→n1', 'clients→n1']],
])('the target %s means these links', async (target, links) => {
  const fault: LinkFault = { kind: 'delay', latencyMs: 50, jitterMs: 0 };
  expect(await slowLink.apply(start(fault, target), cluster)).toMatchObject({
    outcome: 'installed',
    evidence: { links },
  });
});

test('a target without any link is skipped, so that no fault is claimed', async () => {
  const value = { kind: 'delay', latencyMs: 50, jitterMs: 0, target: 'peers', order: [n1] };
  const links = { ...cluster.links, all: [{ from: clientsHost, to: n1 }] };
  expect(await slowLink.apply({ f: 'start', value }, { ...cluster, links })).toMatchObject({
    outcome: 'skipped',
  });
});

test('replies of nodes to their clients are delayed as well', async () => {
  const fault: LinkFault = { kind: 'delay', latencyMs: 50, jitterMs: 0 };
  await slowLink.apply(start(fault, 'clients'), cluster);
  const { roundTripMs } = await cluster.links.probe({ from: clientsHost, to: n1 }, 400);
  expect(roundTripMs).toBeGreaterThan(100);
});

property.prop([fc.string()])('the seed decides the latency, between its bounds', (seed) => {
  const draw = () => firstFaults(slowLink, seed) as { latencyMs: number; jitterMs: number }[];
  const drawn = draw();
  expect(draw()).toEqual(drawn);
  for (const { latencyMs, jitterMs } of drawn) {
    expect(latencyMs).toBeGreaterThanOrEqual(5);
    expect(latencyMs).toBeLessThanOrEqual(400);
    expect(jitterMs).toBeLessThanOrEqual(latencyMs / 2);
  }
});

test('a target that is not known is refused', () => {
  expect(() => firstFaults(slowLink, 1, { 'slow-link.target': 'peer' })).toThrow(
    'option slow-link.target: peer is not known',
  );
});
