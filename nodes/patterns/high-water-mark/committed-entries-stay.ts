/**
 * The invariant that no node removes a committed entry from its log, checked at the removal itself:
 * most of the time the leader sends the entry again, and no data is lost.
 *
 * A follower may remove an entry at the index of a committed one, but only another entry. Index and
 * generation identify an entry, so both are compared. A node may crash between removing entries and
 * tracing it, so the log that it finds at its next start counts.
 *
 * A node that has not seen the generation in which an entry was committed may still remove it:
 *   C leads generation 5 and commits entry 66 on A, B, C and D;
 *   E has entry 66 too, but is in generation 4, and follows its leader, which has another entry 66.
 * E did not count for the commit, so nothing is lost.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import { eventInvariant, held, vacuous, violated } from '../../../src/core/seams/invariant.ts';

const logEvents = [
  'generation-entered',
  'log-opened',
  'entry-appended',
  'entry-applied',
  'suffix-cut',
] as const;

export const committedEntriesStay = eventInvariant<(typeof logEvents)[number]>({
  name: 'committed-entries-stay',
  description:
    'no node removes an entry from its log that was committed in its generation or an older one',
  reads: logEvents,
  begin() {
    /** The committed log: the generation of each entry that any node has applied. */
    const applied = generationsByIndex();
    /** The generation in which a node first applied the entry. */
    const committedIn = generationsByIndex();
    /** By node, the generation that it is in. */
    const current = new Map<NodeId, number>();
    /** By node, the entries on its disk. */
    const logs = new Map<NodeId, GenerationsByIndex>();
    return {
      onEvent(event) {
        if (event.event === 'generation-entered') {
          current.set(event.node, event.generation);
          return undefined;
        }
        const log = logs.get(event.node) ?? generationsByIndex();
        if (event.event === 'log-opened') {
          log.cutFrom(event.last + 1);
          return undefined;
        }
        const { node, index } = event;
        if (event.event === 'entry-applied') {
          if (index <= applied.last()) return undefined;
          applied.put(index, event.generation);
          committedIn.put(index, current.get(node) ?? event.generation);
        } else if (event.event === 'entry-appended') {
          log.put(index, event.generation);
          logs.set(node, log);
        } else {
          // A `suffix-cut`. Checking the first removed entry is enough: if a later one is
          // committed, this one is too.
          const generation = log.at(index);
          const isCommitted = generation !== undefined && generation === applied.at(index);
          if (isCommitted && (current.get(node) ?? generation) >= committedIn.at(index)!)
            return violated(
              `${node} removed entry ${index} of generation ${generation} from its log, which was committed`,
              [event],
            );
          log.cutFrom(index);
        }
      },
      atEnd: () =>
        applied.last() === 0
          ? vacuous('no entry was applied')
          : held(`no node removed any of ${applied.last()} committed entries`),
    };
  },
});

type GenerationsByIndex = ReturnType<typeof generationsByIndex>;

/**
 * The generations of a log's entries. Entries of one generation are consecutive, so only the first
 * of each run is kept. Entries that arrived in a snapshot have none.
 */
function generationsByIndex() {
  /** Each run lasts from the index `from` to the start of the next run, or to `last`. */
  const runs: { readonly from: number; readonly generation: number | undefined }[] = [];
  let last = 0;
  const cutFrom = (index: number): void => {
    while ((runs.at(-1)?.from ?? 0) >= index) runs.pop();
    last = Math.min(last, index - 1);
  };
  return {
    last: () => last,
    at: (index: number) =>
      index > last ? undefined : runs.findLast(({ from }) => from <= index)?.generation,
    cutFrom,
    /** Makes this the last entry. Later entries are removed, and a gap before it stays unknown. */
    put(index: number, generation: number): void {
      if (index <= last) cutFrom(index);
      if (index > last + 1) runs.push({ from: last + 1, generation: undefined });
      if (runs.at(-1)?.generation !== generation) runs.push({ from: index, generation });
      last = index;
    },
  };
}
