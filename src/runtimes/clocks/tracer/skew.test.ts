import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Skew } from '../settings.ts';
import { hostDateOf, nodeDate } from './skew.ts';
import { firstExpiry } from './translate.ts';

const between = (min: number, max: number) => fc.bigInt(BigInt(min), BigInt(max));
const now = { date: 1_000_000n, monotonic: 500n };
const after = (wait: bigint) => ({ date: now.date + wait, monotonic: now.monotonic + wait });

/** The host's date when the node's clock first shows the date, found by watching it. */
function watched(date: bigint, skew: Skew): bigint {
  let wait = 0n;
  while (nodeDate(skew, after(wait)) < date) wait++;
  return now.date + wait;
}

test('a wait ends when a clock with an offset or a strobe first shows its date', async () => {
  const skews = fc.record({
    since: between(0, 500),
    rate: fc.constant(0n),
    offset: between(-200, 200),
    period: between(0, 40),
  });
  await fc.assert(
    fc.property(skews, between(-300, 300), (skew, distance) => {
      const date = now.date + distance;
      expect(hostDateOf(date, skew, now)).toBe(watched(date, skew));
    }),
  );
});

test('a wait ends when a drifting clock shows its date, to 2 ns and never sooner', async () => {
  await fc.assert(
    fc.property(between(-(2 ** 30), 2 ** 30), between(-300, 300), (rate, distance) => {
      const skew = { since: 0n, rate, offset: 0n, period: 0n };
      const date = now.date + distance;
      expect([0n, 1n, 2n]).toContain(hostDateOf(date, skew, now) - watched(date, skew));
    }),
  );
});

test('a periodic timer whose date has passed keeps its phase, and another expires now', () => {
  const skew = { since: 0n, rate: 0n, offset: 100n, period: 0n };
  expect(firstExpiry(now.date + 70n, 20n, skew, now)).toBe(now.date - 30n);
  expect(firstExpiry(now.date + 70n, 0n, skew, now)).toBe(now.date);
});
