import { describe, expect, test } from 'vitest';
import { drawConditions, quietConditions } from './conditions.ts';
import { conditionsOf } from './options.ts';

describe('an option of the simulator', () => {
  test('sets its condition, and leaves the others to the seed', () => {
    const options = { 'sim.latency-ms': '3-4', 'sim.losses-per-hour': '7' };
    expect(conditionsOf(options, '1')).toEqual({
      ...drawConditions('1'),
      latencyMsMin: 3,
      latencyMsMax: 4,
      lossesPerHour: 7,
    });
  });

  test('may be one latency for both bounds', () => {
    expect(conditionsOf({ 'sim.latency-ms': '2' }, '1')).toMatchObject({
      latencyMsMin: 2,
      latencyMsMax: 2,
    });
  });

  test('may ask for a quiet host, whatever the seed', () => {
    expect(conditionsOf({ 'sim.conditions': 'calm' }, '1')).toEqual(quietConditions);
  });

  test.each([
    ['sim.latency-ms', '5-1', /is "5-1", not MIN-MAX in milliseconds, at most 60000$/, '0.1-0.5'],
    ['sim.latency-ms', '', /is "", not MIN-MAX/, '0.1-0.5'],
    ['sim.latency-ms', '-1', /is "-1", not MIN-MAX/, '0.1-0.5'],
    ['sim.latency-ms', '1-', /is "1-", not MIN-MAX/, '0.1-0.5'],
    ['sim.latency-ms', '1-2-3', /is "1-2-3", not MIN-MAX/, '0.1-0.5'],
    ['sim.latency-ms', 'fast', /is "fast", not MIN-MAX/, '0.1-0.5'],
    ['sim.latency-ms', '1-60001', /at most 60000$/, '0.1-0.5'],
    ['sim.conditions', 'foul', /is "foul": expected random or calm$/, 'random'],
    ['sim.slow-share', '1.1', /is "1.1", not a number from 0 to 1$/, '0'],
    ['sim.slow-share', '', /is "", not a number/, '0'],
    ['sim.losses-per-hour', '-1', /is "-1", not a number from 0 to 1000000$/, '0'],
    ['sim.sync-ms', 'true', /is "true", not a number from 0 to 60000$/, '0.3'],
    ['sim.sync-ms', 'Infinity', /is "Infinity", not a number/, '0.3'],
  ])('is refused as %s=%s, with a value that works', (name, value, message, hint) => {
    expect(() => conditionsOf({ [name]: value }, '1')).toThrow(
      expect.objectContaining({
        code: 'usage',
        message: expect.stringMatching(message) as string,
        hint,
      }),
    );
  });
});
