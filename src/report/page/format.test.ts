import { fc, test as propertyTest } from '@fast-check/vitest';
import { afterEach, describe, expect, test } from 'vitest';
import {
  formatBytes,
  countWithNoun,
  formatDuration,
  formatTime,
  setTimeUnit,
  ticks,
} from './format.ts';

describe('number formatting', () => {
  test.each([
    [0, '0 µs'],
    [850, '850 µs'],
    [12_345, '12.3 ms'],
    [999_999, '1 s'],
    [1_250_000, '1.25 s'],
  ])('%i µs are %s', (us, text) => {
    expect(formatDuration(us)).toBe(text);
  });

  test('a time has the requested precision', () => {
    expect([
      formatTime(4_128_711, 1),
      formatTime(4_128_711),
      formatTime(4e6, 1e6),
      formatTime(4e6, 5e6),
    ]).toEqual(['4.128711 s', '4.129 s', '4 s', '4 s']);
  });

  describe('in a history without times', () => {
    afterEach(() => setTimeUnit('time'));

    test('are entries', () => {
      setTimeUnit('entries');
      expect([formatTime(0), formatTime(1_234_000, 1)]).toEqual(['entry 0', 'entry 1234']);
      expect([formatDuration(1000), formatDuration(3000)]).toEqual(['1 entry', '3 entries']);
    });
  });

  test('one entry is singular', () => {
    expect([countWithNoun(1, 'operation'), countWithNoun(1200, 'operation')]).toEqual([
      '1 operation',
      '1,200 operations',
    ]);
  });

  test('bytes', () => {
    expect([formatBytes(0), formatBytes(640), formatBytes(12_000), formatBytes(3_400_000)]).toEqual(
      ['0 B', '640 B', '12 kB', '3.4 MB'],
    );
  });
});

propertyTest.prop([
  fc.integer({ min: 0, max: 1e9 }),
  fc.integer({ min: 50, max: 1e9 }),
  fc.integer({ min: 1, max: 20 }),
])('ticks are in the range, evenly spaced and not too many', (startUs, lengthUs, max) => {
  const { stepUs, at } = ticks(startUs, startUs + lengthUs, max);
  expect(at.length).toBeLessThanOrEqual(max + 1);
  for (const [i, us] of at.entries()) {
    expect(us).toBeGreaterThanOrEqual(startUs);
    expect(us).toBeLessThanOrEqual(startUs + lengthUs);
    if (i > 0) expect(us - at[i - 1]!).toBeCloseTo(stepUs, 3);
  }
});
