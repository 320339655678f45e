import { fc, test } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import { nodeIds, type NodeId } from '../../core/model/ids.ts';
import { seededRandom } from '../../core/random.ts';
import { quietConditions, type NetworkConditions } from '../conditions.ts';
import { SimulatedLink } from './link.ts';

const [n1, n2] = nodeIds(2) as [NodeId, NodeId];

/** A link from n1 to n2, or the one back; every frame takes 1 ms unless the conditions differ. */
function linkWith(conditions: Partial<NetworkConditions> = {}, seed = 1, [from, to] = [n1, n2]) {
  const latency = { latencyMsMin: 1, latencyMsMax: 1 };
  const random = seededRandom(seed);
  return new SimulatedLink(from, to, random, { ...quietConditions, ...latency, ...conditions });
}

const times = (count: number) => Array.from({ length: count }, (_, n) => n * 0.25);

describe('a link without a fault', () => {
  test.prop([fc.nat()])('takes a time between the bounds, drawn uniformly', (seed) => {
    const link = linkWith({ latencyMsMin: 2, latencyMsMax: 4 }, seed);
    const durations = times(200).map((ms) => link.transitMs(ms, 0));
    expect(Math.min(...durations)).toBeGreaterThanOrEqual(2);
    expect(Math.min(...durations)).toBeLessThan(2.5);
    expect(Math.max(...durations)).toBeLessThan(4);
    expect(Math.max(...durations)).toBeGreaterThan(3.5);
  });

  test('takes up to ten times as long for the slow share of frames, and for no other', () => {
    const link = linkWith({ slowShare: 0.1 });
    const durations = times(2000).map((ms) => link.transitMs(ms, 0));
    const slow = durations.filter((each) => each > 1);
    expect(slow.length / durations.length).toBeCloseTo(0.1, 1);
    expect(Math.max(...slow)).toBeGreaterThan(8);
    expect(Math.max(...slow)).toBeLessThanOrEqual(10);
  });

  test('takes the same time for a frame whatever else is sent, and another time in each direction', () => {
    const conditions = { latencyMsMin: 0, latencyMsMax: 10, slowShare: 0.2 };
    const idle = linkWith(conditions);
    const busy = linkWith(conditions);
    const back = linkWith(conditions, 1, [n2, n1]);
    for (const ms of times(50)) {
      busy.transitMs(ms + 0.1, 0);
      expect(busy.transitMs(ms, 0)).toBe(idle.transitMs(ms, 0));
      expect(back.transitMs(ms, 0)).not.toBe(idle.transitMs(ms, 0));
    }
  });
});

describe('a link with a fault', () => {
  test('delay adds the latency plus or minus the jitter, and never less than nothing', () => {
    const link = linkWith();
    link.install({ kind: 'delay', latencyMs: 100, jitterMs: 20 });
    const durations = times(500).map((ms) => link.transitMs(ms, 0));
    expect(Math.min(...durations)).toBeGreaterThanOrEqual(81);
    expect(Math.min(...durations)).toBeLessThan(85);
    expect(Math.max(...durations)).toBeLessThanOrEqual(121);
    link.install({ kind: 'delay', latencyMs: 0, jitterMs: 1000 });
    for (const ms of times(100)) expect(link.transitMs(ms, 0)).toBeGreaterThanOrEqual(1);
  });

  test('limit takes time for every byte', () => {
    const link = linkWith();
    link.install({ kind: 'limit', kilobytesPerSec: 10 });
    expect(link.sendingMs(1000)).toBe(100);
    expect(link.sendingMs(0)).toBe(0);
  });

  test('is slow until the last fault that holds frames back is healed', () => {
    const link = linkWith();
    link.install({ kind: 'limit', kilobytesPerSec: 10 });
    link.install({ kind: 'delay', latencyMs: 100, jitterMs: 0 });
    expect(link.transitMs(0, 0)).toBe(101);
    link.heal('delay');
    expect([link.isSlow, link.transitMs(0, 0)]).toEqual([true, 1]);
    link.heal('limit');
    expect([link.isSlow, link.sendingMs(1000)]).toEqual([false, 0]);
  });

  test('slice waits between slices, and not for a single one', () => {
    const link = linkWith();
    link.install({ kind: 'slice', bytesAverage: 100, bytesVariation: 0, delayUs: 5000 });
    expect(link.transitMs(0, 1000)).toBe(46);
    expect(link.transitMs(0, 100)).toBe(1);
    expect(link.transitMs(0, 0)).toBe(1);
  });

  test.each([
    { kind: 'blackhole' },
    { kind: 'disconnect' },
    { kind: 'reset', afterMs: 5 },
  ] as const)('$kind takes no extra time: the network drops the frame when it is due', (fault) => {
    const link = linkWith();
    link.install(fault);
    expect(link.transitMs(0, 1_000_000)).toBe(1);
  });
});
