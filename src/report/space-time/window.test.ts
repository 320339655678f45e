import { fc, test as propertyTest } from '@fast-check/vitest';
import { describe, expect, test } from 'vitest';
import type { TimeRange } from '../time-model.ts';
import { evidenceWindow, nearestInTime } from './window.ts';

const range = (startUs: number, endUs: number): TimeRange => ({ startUs, endUs });
const everyMs = (from: number, to: number) =>
  Array.from({ length: to - from + 1 }, (_, i) =>
    range((from + i) * 1000, (from + i) * 1000 + 500),
  );

describe('the window of a diagram', () => {
  const moments = [90_000, 50_000, 60_000];

  test('covers the evidence with a margin', () => {
    expect(evidenceWindow(moments, everyMs(0, 200))).toEqual(range(46_000, 94_000));
  });

  test('does not reach beyond the messages that are known', () => {
    expect(evidenceWindow(moments, everyMs(55, 80))).toEqual(range(55_000, 80_500));
  });

  test('is undefined without evidence, without messages, or if they are far apart', () => {
    expect(evidenceWindow([], everyMs(0, 9))).toBeUndefined();
    expect(evidenceWindow(moments, [])).toBeUndefined();
    expect(evidenceWindow(moments, everyMs(120, 130))).toBeUndefined();
  });
});

test('of too many messages, those around each piece of the evidence are kept', () => {
  const sent = everyMs(0, 100).map(({ startUs }) => startUs);
  const kept = nearestInTime(sent, (us) => us, [90_000, 10_000], 6);
  expect(kept).toEqual([9000, 10_000, 11_000, 89_000, 90_000, 91_000]);
});

propertyTest.prop([
  fc.array(fc.nat(50)),
  fc.array(fc.nat(50), { minLength: 1, maxLength: 4 }),
  fc.nat(20),
])(
  'the nearest are no farther than any that is left out, and keep their order',
  (times, momentsUs, max) => {
    const items = times.map((timeUs, place) => ({ timeUs, place }));
    const kept = nearestInTime(items, ({ timeUs }) => timeUs, momentsUs, max);
    expect(kept.length).toBe(Math.min(max, times.length));
    expect(kept).toEqual(kept.toSorted((a, b) => a.place - b.place));
    const distances = (all: readonly { timeUs: number }[]) =>
      all.map(({ timeUs }) => Math.min(...momentsUs.map((us) => Math.abs(timeUs - us))));
    const left = items.filter((item) => !kept.includes(item));
    expect(Math.max(0, ...distances(kept))).toBeLessThanOrEqual(
      Math.min(Infinity, ...distances(left)),
    );
  },
);
