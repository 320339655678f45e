import { describe, expect, test } from 'vitest';
import type { RunSnapshot } from '../../run/watch.ts';
import { explorationLine, statusLine } from './status.ts';

const counts = { phase: 'load', ok: 80, fail: 3, info: 2, inFlight: 5, faults: {} };
const at = (elapsedSeconds: number, operations: number, more = {}): RunSnapshot => ({
  step: 'load',
  elapsedSeconds,
  progress: { ...counts, operations, ...more },
  leader: undefined,
});

describe('the status of a run', () => {
  test('the rate is measured since the earlier snapshot, not since the start', () => {
    expect(statusLine(at(10, 1000), at(12, 1100))).toBe(
      '12 s · load · 50 ops/s · 80 ok 3 fail 2 info · no fault',
    );
  });

  test('the first snapshot has the rate since the start', () => {
    expect(statusLine(undefined, at(2, 100))).toContain('50 ops/s');
  });

  test('two simultaneous snapshots do not give an infinite rate', () => {
    expect(statusLine(at(2, 50), at(2, 100))).toContain(' 0 ops/s');
  });

  test('names the active faults, an uncertain one with a question mark, and the leader', () => {
    const faults = {
      partition: { value: 1, sinceNs: 0, certain: true },
      kill: { value: 1, sinceNs: 0, certain: false },
    };
    const now = { ...at(2, 100, { faults }), leader: 'n3' as RunSnapshot['leader'] };
    expect(statusLine(undefined, now)).toContain('fault: partition, kill? · leader n3');
  });

  test('shows only the step before any operation, and adds the time if it takes long', () => {
    const now = { ...at(1, 0), step: 'set-up', progress: undefined } as const;
    expect(statusLine(undefined, now)).toBe('set-up');
    expect(statusLine(now, { ...now, elapsedSeconds: 6 })).toBe('6 s · set-up');
  });
});

describe('the status of an exploration', () => {
  const trials = { subject: 'buy', tried: 1, planned: 4 };
  const bar = '[#####---------------] 1 of 4 trials';

  test.each([
    [trials, undefined, `10 s · ${bar} · buy`],
    [{ ...trials, secondsLeft: 30 }, undefined, `10 s, about 30 s left · ${bar} · buy`],
    [{ ...trials, secondsLeft: 30 }, 25, `10 s, at most 15 s left · ${bar} · buy`],
    [{ ...trials, activity: 'restarting' }, 310, `10 s, at most 5 min left · ${bar} · restarting`],
    [{ ...trials, planned: 0, activity: 'replaying' }, undefined, '10 s · replaying'],
  ])('%j with the limit %s is one line', (progress, limitSeconds, line) => {
    expect(explorationLine(at(10, 0), progress, limitSeconds)).toBe(line);
  });

  test('the set-up counts towards the limit', () => {
    const now = { ...at(10, 0), step: 'set-up' } as const;
    expect(explorationLine(now, undefined, 60)).toBe('10 s, at most 50 s left · set-up');
  });
});
