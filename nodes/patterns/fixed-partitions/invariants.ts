/** The guarantees of fixed partitions, checked in true time. */
import { partitionName } from './fixed-partitions.ts';
import { eventInvariant, held, vacuous, violated } from '../../../src/core/seams/invariant.ts';
import type { Traced } from '../../../src/core/model/trace.ts';

/**
 * `change` numbers the states of a partition, and each later owner has a higher one. So a use by
 * another node must have a higher `change` than the previous use.
 */
export const onePartitionOwner = eventInvariant<'key-used'>({
  name: 'one-partition-owner',
  description: 'once a partition has a new owner, no earlier owner accepts work on it',
  reads: ['key-used'],
  provedByItsEvents: true,
  begin() {
    /** By partition, its latest use. */
    const newest = new Map<string, Traced<'key-used'>>();
    return {
      onEvent(event) {
        const { node, partition, change } = event;
        const last = newest.get(partition);
        if (last !== undefined && last.node !== node && last.change >= change)
          return violated(
            `${node} accepted work on partition ${partitionName(partition)} after ${last.node} had become its owner`,
            [last, event],
          );
        newest.set(partition, event);
      },
      atEnd: () =>
        newest.size === 0
          ? vacuous('no node accepted work on any key')
          : held(`${newest.size} partitions, each with one owner at a time`),
    };
  },
});

/** Compares the key's position in the map, which the owner computes again for each use. */
export const keysKeepTheirPartition = eventInvariant<'key-used'>({
  name: 'keys-keep-their-partition',
  description: "a key's partition never changes",
  reads: ['key-used'],
  provedByItsEvents: true,
  begin() {
    /** By key, its first use. */
    const first = new Map<string, Traced<'key-used'>>();
    return {
      onEvent(event) {
        const { key, place } = event;
        const before = first.get(key);
        if (before === undefined) first.set(key, event);
        else if (before.place !== place)
          return violated(
            `key ${key} was in partition ${partitionName(before.place)}, and later in ${partitionName(place)}`,
            [before, event],
          );
      },
      atEnd: () =>
        first.size === 0
          ? vacuous('no node accepted work on any key')
          : held(`${first.size} keys, each in the same partition all the time`),
    };
  },
});

/** With P partitions and n nodes, a node's share is P/n, rounded up. */
export const joinsMoveTheirShare = eventInvariant<'join-planned' | 'started'>({
  name: 'joins-move-their-share',
  description: 'a node that joins moves no more partitions than its share',
  reads: ['join-planned', 'started'],
  provedByItsEvents: true,
  begin() {
    let joins = 0;
    let starts = 0;
    return {
      onEvent(event) {
        if (event.event === 'started') {
          starts++;
          return undefined;
        }
        joins++;
        const { node, moves, partitions, nodes } = event;
        if (moves > Math.ceil(partitions / nodes))
          return violated(
            `${node} joined ${nodes - 1} others, and moved ${moves} of ${partitions} partitions`,
            [event],
          );
      },
      atEnd: () =>
        starts === 0
          ? vacuous('no node was started')
          : held(
              `${joins} times a node asked for partitions, never for more than its share`,
              joins,
            ),
    };
  },
});
