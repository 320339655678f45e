/** The guarantee of a quorum: a decision survives the loss of any minority. */
import { majorityOf, type NodeId } from '../../../src/core/model/ids.ts';
import { eventInvariant, held, vacuous, violated } from '../../../src/core/seams/invariant.ts';
import type { Traced } from '../../../src/core/model/trace.ts';

const copyEvents = ['started', 'entry-appended', 'suffix-cut', 'entry-applied'] as const;
type CopyEvent = (typeof copyEvents)[number];

/**
 * Checked at the first node that applies an entry: from then on clients may see it, so it must
 * survive the loss of any minority. Every node that traces `started` counts as a member.
 */
export const appliedEntriesAreOnAMajority = eventInvariant<CopyEvent>({
  name: 'applied-entries-are-on-a-majority',
  description: 'an entry is applied only after a majority of all nodes have it on disk',
  reads: copyEvents,
  begin() {
    const copies = copiesOfEntries();
    let highestApplied = 0;
    return {
      onEvent(event) {
        if (event.event !== 'entry-applied') copies.note(event);
        else if (event.index > highestApplied) {
          highestApplied = event.index;
          const { holders, members } = copies.of(event);
          if (holders.length < majorityOf(members))
            return violated(
              `${event.node} applied entry ${event.index} of generation ${event.generation} when ${holders.length} of ${members} nodes had it on disk: ${holders.join(' ') || 'none'}`,
              [event],
            );
          copies.forgetUpTo(highestApplied);
        }
      },
      atEnd: () =>
        highestApplied === 0
          ? vacuous('no entry was applied')
          : held(
              `${highestApplied} entries, each on a majority's disks before any node applied it`,
            ),
    };
  },
});

/**
 * Which nodes have which entries on disk, for entries that no node has applied yet.
 *
 * A node may crash between writing an entry and tracing it, and still have the entry after its
 * restart. So a restarted node counts as having every entry that it may have. A log has no gaps, so
 * the first entry that it appends after the restart shows that it has every one before.
 */
function copiesOfEntries() {
  /**
   * By node, the index up to which it counts as having every entry. It is 0 after the first start,
   * and infinite after a restart until the node appends or cuts.
   */
  const assumedUpTo = new Map<NodeId, number>();
  /** By index and node, the generation of the entry there. */
  const copies = new Map<number, Map<NodeId, number>>();
  /** Entries up to this index have been judged, and their copies are no longer tracked. */
  let forgotten = 0;
  return {
    note(event: Traced<Exclude<CopyEvent, 'entry-applied'>>): void {
      const { node } = event;
      switch (event.event) {
        case 'started':
          assumedUpTo.set(node, assumedUpTo.has(node) ? Number.POSITIVE_INFINITY : 0);
          return;
        case 'suffix-cut':
          assumedUpTo.set(node, Math.min(assumedUpTo.get(node) ?? 0, event.index - 1));
          for (const [index, holders] of copies) if (index >= event.index) holders.delete(node);
          return;
        case 'entry-appended': {
          const { index, generation } = event;
          if (assumedUpTo.get(node) === Number.POSITIVE_INFINITY) assumedUpTo.set(node, index - 1);
          if (index <= forgotten) return;
          const holders = copies.get(index) ?? new Map<NodeId, number>();
          copies.set(index, holders.set(node, generation));
        }
      }
    },
    of({ index, generation }: Traced<'entry-applied'>) {
      const generations = copies.get(index);
      const holders: NodeId[] = [];
      assumedUpTo.forEach((upTo, id) => {
        if (index <= upTo || generations?.get(id) === generation) holders.push(id);
      });
      return { holders, members: assumedUpTo.size };
    },
    forgetUpTo(index: number): void {
      while (forgotten < index) copies.delete(++forgotten);
    },
  };
}
