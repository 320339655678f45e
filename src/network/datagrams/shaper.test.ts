import { expect, test } from 'vitest';
import { nodeId } from '../../core/model/ids.ts';
import { seededRandom } from '../../core/random.ts';
import type { LinkFault } from '../../core/seams/runtime.ts';
import { type Clock, hostClock, nsPerMs, type TrueTimeNs } from '../../core/time.ts';
import { DatagramShaper } from './shaper.ts';

const forth = { from: nodeId(1), to: nodeId(2) };
const back = { from: nodeId(2), to: nodeId(1) };
const delay: LinkFault = { kind: 'delay', latencyMs: 100, jitterMs: 50 };

/** Sends 1,000 datagrams of 100 bytes at one moment, and returns when each arrives. */
function arrivalsMs(fault: LinkFault, pair = forth, onTheWay?: LinkFault): readonly number[] {
  const timers: (readonly [number, () => void])[] = [];
  let nowMs = 0;
  const clock: Clock = {
    now: () => 0 as TrueTimeNs,
    after(delayNs, run) {
      timers.push([delayNs / nsPerMs, run]);
      return () => {};
    },
  };
  const shaper = new DatagramShaper(clock, seededRandom(1));
  const arrivals: number[] = [];
  const arrive = () => arrivals.push(nowMs);
  shaper.install(forth, fault);
  for (let i = 0; i < 1000; i++) shaper.pass(pair, 100, arrive);
  if (onTheWay) shaper.install(forth, onTheWay);
  for (const [dueMs, run] of timers) {
    nowMs = dueMs;
    run();
  }
  return arrivals;
}

test('delays each datagram within the jitter, in the direction of the fault only', () => {
  const arrivals = arrivalsMs(delay);
  expect([arrivals.length, Math.min(...arrivals), Math.max(...arrivals)]).toEqual([1000, 51, 150]);
  expect(new Set(arrivalsMs(delay, back))).toEqual(new Set([0]));
});

test.each([
  [1, 0.6],
  [1000, 0.6],
  [16_000, 0.9],
])('where connections break after %i bytes, delivers a share of %f', (afterBytes, share) => {
  expect(arrivalsMs({ kind: 'break', afterBytes }).length / 1000).toBeCloseTo(share, 1);
});

test('queues a second of datagrams on a narrow link, and drops the rest', () => {
  expect(arrivalsMs({ kind: 'limit', kilobytesPerSec: 1 })).toEqual(
    Array.from({ length: 11 }, (_, i) => 100 * (i + 1)),
  );
});

test('drops the delayed datagrams of a link that is cut', () => {
  expect(arrivalsMs(delay, forth, { kind: 'blackhole' })).toEqual([]);
});

test('heals only the given kinds and direction', () => {
  const shaper = new DatagramShaper(hostClock, seededRandom(1));
  shaper.install(forth, delay);
  expect([shaper.heal(['break']), shaper.heal(['delay'], back), shaper.heal(['delay'])]).toEqual([
    true,
    true,
    false,
  ]);
});
