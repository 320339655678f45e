import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { simulatedCluster } from '../../../test/support/simulated-cluster.ts';
import { clientsHost, type Link, type NodeId, nodeIds } from '../../core/model/ids.ts';
import type { Cluster, LinkFault } from '../../core/seams/runtime.ts';

const [n1, n2, n3] = nodeIds(3) as [NodeId, NodeId, NodeId];
const n1ToN2: Link = { from: n1, to: n2 };
const n2ToN1: Link = { from: n2, to: n1 };

let cluster: Cluster;
beforeEach(async () => {
  cluster = await simulatedCluster();
});
afterEach(() => cluster[Symbol.asyncDispose]());

/** The probe's results as `forward/backward`. */
async function probed(link: Link): Promise<string> {
  const { forward, backward } = await cluster.links.probe(link, 400);
  return `${forward}/${backward}`;
}

describe('a probe of a simulated link', () => {
  test('finds every link of a new cluster open, and measures the round trip', async () => {
    expect(cluster.links.all).toHaveLength(9);
    for (const link of cluster.links.all) {
      const { roundTripMs, ...rest } = await cluster.links.probe(link, 400);
      expect(rest).toEqual({ link, forward: 'open', backward: 'open' });
      expect(roundTripMs).toBeGreaterThanOrEqual(0.2);
      expect(roundTripMs).toBeLessThanOrEqual(1);
    }
  });

  test.each<[LinkFault, string, string]>([
    [{ kind: 'blackhole' }, 'silent/open', 'silent/silent'],
    [{ kind: 'disconnect' }, 'refused/refused', 'open/open'],
    [{ kind: 'reset', afterMs: 0 }, 'reset/open', 'refused/refused'],
    [{ kind: 'delay', latencyMs: 1000, jitterMs: 0 }, 'silent/silent', 'silent/silent'],
    [{ kind: 'delay', latencyMs: 10, jitterMs: 5 }, 'open/open', 'open/open'],
    [{ kind: 'limit', kilobytesPerSec: 1 }, 'open/open', 'open/open'],
  ])('sees %j on its link, and its effect on the link back', async (fault, own, other) => {
    await cluster.links.install(n1ToN2, fault);
    expect([await probed(n1ToN2), await probed(n2ToN1)]).toEqual([own, other]);
    for (const link of [
      { from: n1, to: n3 },
      { from: n3, to: n2 },
      { from: clientsHost, to: n2 },
    ])
      expect(await probed(link)).toBe('open/open');
    await cluster.links.heal(n1ToN2);
    expect([await probed(n1ToN2), await probed(n2ToN1)]).toEqual(['open/open', 'open/open']);
  });

  test('measures the delay of a slow link', async () => {
    await cluster.links.install(n1ToN2, { kind: 'delay', latencyMs: 100, jitterMs: 0 });
    const { roundTripMs } = await cluster.links.probe(n1ToN2, 400);
    expect(roundTripMs).toBeGreaterThan(100);
    expect(roundTripMs).toBeLessThan(102);
  });

  test('is refused by a dead node and gets no reply from a paused one', async () => {
    await cluster.nodes.kill(n2);
    expect(await probed(n1ToN2)).toBe('refused/refused');
    await cluster.nodes.restart(n2);
    await cluster.nodes.pause(n2);
    expect(await probed(n1ToN2)).toBe('silent/silent');
    await cluster.nodes.resume(n2);
    expect(await probed(n1ToN2)).toBe('open/open');
  });

  test('takes at most twice its timeout', async () => {
    await cluster.links.install(n1ToN2, { kind: 'blackhole' });
    const startNs = cluster.clock.now();
    await cluster.links.probe(n1ToN2, 400);
    expect((cluster.clock.now() - startNs) / 1e6).toBeLessThanOrEqual(800);
  });
});

describe('the links of a simulated cluster', () => {
  test('can all be healed at once', async () => {
    for (const link of cluster.links.all) await cluster.links.install(link, { kind: 'blackhole' });
    expect(await probed({ from: clientsHost, to: n1 })).toBe('silent/open');
    await cluster.links.healAll();
    for (const link of cluster.links.all) expect(await probed(link)).toBe('open/open');
  });

  test('never delay the controller’s own status requests', async () => {
    for (const link of cluster.links.all) await cluster.links.install(link, { kind: 'disconnect' });
    for (const node of cluster.nodes.ids) expect(await cluster.nodes.status(node)).toBeDefined();
  });
});
