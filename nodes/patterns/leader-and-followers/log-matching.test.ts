import { fc, test } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import { generation } from '../generation-clock/generation.ts';
import type { FollowersLog } from '../high-water-mark/conflicting-suffix.ts';
import { logIndex, type LogIndex } from '../write-ahead-log/entry.ts';
import { mismatchHint, nextAfterMismatch, hasEntry } from './log-matching.ts';

const logOf = (generations: readonly number[]): FollowersLog => ({
  last: { index: logIndex(generations.length) },
  generationAt: (index) => generation(generations[index - 1] ?? 0),
});

/**
 * Runs the search for the last common entry; returns the first entry to send, and the number of
 * failed appends.
 */
function search(leader: readonly number[], follower: readonly number[]) {
  const leaders = logOf(leader);
  const followers = logOf(follower);
  let next: LogIndex = logIndex(leader.length + 1);
  for (let inVain = 0; ; inVain++) {
    const index = logIndex(next - 1);
    const before = { index, generation: leaders.generationAt(index) };
    if (hasEntry(followers, before)) return { next, inVain };
    const later = nextAfterMismatch(leaders, mismatchHint(followers, before));
    expect(later).toBeLessThan(next);
    next = later;
  }
}

describe('backing up', () => {
  test('a log that is only shorter is matched in one step', () => {
    expect(search([1, 1, 2, 2, 2], [1, 1, 2])).toEqual({ next: 4, inVain: 1 });
  });

  test('an empty log is matched in one step', () => {
    expect(search([1, 2, 3], [])).toEqual({ next: 1, inVain: 1 });
  });

  test('a generation that the leader never saw is skipped in one step', () => {
    expect(search([1, 1, 4, 4, 4, 4], [1, 1, 2, 2, 2, 2])).toMatchObject({ next: 3, inVain: 1 });
  });

  test('a generation of which the leader has fewer entries is matched at its end', () => {
    expect(search([1, 1, 2, 5], [1, 1, 2, 2, 2])).toMatchObject({ next: 4, inVain: 1 });
  });

  const generations = (of: readonly number[]) =>
    fc.array(fc.constantFrom(...of), { maxLength: 12 }).map((all) => all.toSorted((a, b) => a - b));
  test.prop([generations([1, 2, 3]), generations([4, 6, 8]), generations([5, 7, 9])])(
    'the logs are matched in one step per generation, and no common entry is skipped',
    (shared, leader, follower) => {
      const { next, inVain } = search([...shared, ...leader], [...shared, ...follower]);
      expect(next).toBeGreaterThanOrEqual(1);
      expect(next).toBeLessThanOrEqual(shared.length + leader.length + 1);
      expect(inVain).toBeLessThanOrEqual(new Set([...leader, ...follower]).size + 1);
    },
  );
});
