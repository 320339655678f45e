import { describe, expect, test } from 'vitest';
import { event, traceFrom, type Untimed } from '../trace.fixture.ts';
import { joinsMoveTheirShare, keysKeepTheirPartition, onePartitionOwner } from './invariants.ts';

const used = (node: string, change: number, key = 'a', place = '7'): Untimed =>
  event(node, 'key-used', { key, place, partition: '7', change });

describe('a partition', () => {
  const judge = (...events: readonly Untimed[]) => onePartitionOwner.check(traceFrom(...events));

  test('may go from owner to owner, and back', () => {
    const events = [used('n4', 1), used('n4', 2), used('n5', 3), used('n4', 5)];
    expect(judge(...events).kind).toBe('held');
  });

  test('may not be used by an earlier owner after a later one', () => {
    expect(judge(used('n4', 2), used('n5', 3), used('n4', 2))).toMatchObject({
      kind: 'violated',
      summary: 'n4 accepted work on partition 7 after n5 had become its owner',
    });
  });

  test('that no client uses proves nothing', () => {
    expect(judge().kind).toBe('vacuous');
  });
});

describe('a key', () => {
  const judge = (...events: readonly Untimed[]) =>
    keysKeepTheirPartition.check(traceFrom(...events));

  test('stays in its partition, whoever owns that', () => {
    expect(judge(used('n4', 1), used('n5', 3), used('n5', 3, 'b', '8')).kind).toBe('held');
  });

  test('may not be in another partition later', () => {
    expect(judge(used('n4', 1), used('n5', 1, 'a', '8'))).toMatchObject({
      kind: 'violated',
      summary: 'key a was in partition 7, and later in 8',
    });
  });
});

describe('a node that joins', () => {
  const judge = (moves: number) =>
    joinsMoveTheirShare.check(
      traceFrom(
        event('n6', 'started', { incarnation: 1 }),
        event('n6', 'join-planned', { moves, partitions: 32, nodes: 3 }),
      ),
    );

  test('may ask for its share of the partitions, and for no more', () => {
    expect(judge(11).kind).toBe('held');
    expect(judge(12)).toMatchObject({
      kind: 'violated',
      summary: 'n6 joined 2 others, and moved 12 of 32 partitions',
    });
  });
});
