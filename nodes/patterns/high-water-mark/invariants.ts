/**
 * The guarantees of a high-water mark: committed entries stay, and a node never shows uncommitted
 * ones.
 */
import { crc32 } from 'node:zlib';
import type { NodeId } from '../../../src/core/model/ids.ts';
import {
  eventInvariant,
  held,
  type InvariantResult,
  vacuous,
  violated,
} from '../../../src/core/seams/invariant.ts';
import { pagedIntMap } from '../../../src/core/data/paged-int-map.ts';
import type { Trace, Traced } from '../../../src/core/model/trace.ts';

type Applied = Traced<'entry-applied'>;
type Moved = Traced<'high-water-mark-moved'>;

/**
 * Two entries are the same if generation and checksum are. A node that restarts applies its log
 * again, so this also notices an entry that changed over a restart.
 */
export const committedEntriesAgree = eventInvariant<'entry-applied'>({
  name: 'committed-entries-agree',
  description: 'no two nodes apply different entries at the same index',
  reads: ['entry-applied'],
  provedByItsEvents: true,
  begin({ trace }) {
    /** By log index, a checksum of the first entry applied there. A compact map of integers. */
    const checksums = pagedIntMap();
    let entries = 0;
    return {
      onEvent(event) {
        // The generation seeds the checksum. 0 is avoided, because `put` returns it for a new
        // index. Otherwise `put` returns the stored checksum.
        const checksum = crc32(event.digest, event.generation) || 1;
        const known = checksums.put(event.index, checksum);
        if (known === 0) entries++;
        else if (known !== checksum) return disagreement(trace, event);
      },
      atEnd: () =>
        entries === 0
          ? vacuous('no entry was applied')
          : held(`${entries} entries, the same on every node that applied them`),
    };
  },
});

/**
 * Searches for the node that applied the other entry only on a conflict: a long run has millions of
 * entries that agree.
 */
function disagreement(trace: Trace, event: Applied): InvariantResult {
  const first = Iterator.from(trace.of('entry-applied')).find(({ index }) => index === event.index);
  return violated(
    `at index ${event.index}, ${first!.node} applied ${nameOf(first!)}, and ${event.node} ${nameOf(event)}`,
    [first!, event],
  );
}

const nameOf = ({ generation, digest }: Applied): string =>
  `the entry ${digest} of generation ${generation}`;

const markEvents = ['started', 'high-water-mark-moved', 'entry-applied'] as const;
type MarkEvent = (typeof markEvents)[number];

/** The mark is not on disk, so a restarted node begins without one: `started` resets it. */
export const highWaterMarkNeverGoesBack = eventInvariant<MarkEvent>({
  name: 'high-water-mark-never-goes-back',
  description:
    'while a node runs, its high-water mark never goes back, and nothing above it is applied',
  reads: markEvents,
  provedByItsEvents: true,
  begin() {
    const marks = new Map<NodeId, Moved>();
    let moves = 0;
    return {
      onEvent(event) {
        const mark = marks.get(event.node);
        const problem = mark === undefined ? undefined : problemOf(mark, event);
        if (problem !== undefined) return problem;
        if (event.event === 'started') marks.delete(event.node);
        if (event.event !== 'high-water-mark-moved') return undefined;
        marks.set(event.node, event);
        moves++;
      },
      atEnd: () =>
        moves === 0
          ? vacuous('no high-water mark moved')
          : held(
              `${moves} moves of the high-water mark, all forward, and nothing applied above it`,
            ),
    };
  },
});

/** Checks an event against the node's latest move of its mark. */
function problemOf(mark: Moved, event: Traced<MarkEvent>): InvariantResult | undefined {
  if (event.event === 'high-water-mark-moved' && event.mark < mark.mark)
    return violated(
      `the high-water mark of ${event.node} went back from ${mark.mark} to ${event.mark}`,
      [mark, event],
    );
  if (event.event === 'entry-applied' && event.index > mark.mark)
    return violated(
      `${event.node} applied entry ${event.index}, above its high-water mark ${mark.mark}`,
      [mark, event],
    );
  return undefined;
}
