/**
 * The guarantees of a low-water mark: a snapshot covers every discarded entry, and the snapshot is
 * correct.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import { eventInvariant, held, vacuous, violated } from '../../../src/core/seams/invariant.ts';
import type { Traced } from '../../../src/core/model/trace.ts';

type Durable = Traced<'snapshot-durable'>;

const logEvents = ['log-opened', 'snapshot-durable', 'segments-discarded'] as const;

/** Checked at every moment, because a crash can happen at any time. */
export const discardedEntriesAreCovered = eventInvariant<(typeof logEvents)[number]>({
  name: 'discarded-entries-are-covered',
  description: 'no entry of a log is discarded before a snapshot that has it is on disk',
  reads: logEvents,
  provedByItsEvents: true,
  begin() {
    const newest = new Map<NodeId, Durable>();
    let discards = 0;
    let logs = 0;
    return {
      onEvent(event) {
        if (event.event === 'log-opened') logs++;
        if (event.event === 'snapshot-durable') {
          newest.set(event.node, event);
          return undefined;
        }
        if (event.event !== 'segments-discarded') return undefined;
        discards++;
        const snapshot = newest.get(event.node);
        const covered = snapshot?.index ?? 0;
        if (event.first > covered + 1)
          return violated(
            `${event.node} discarded its log up to entry ${event.first - 1}, and ${covered === 0 ? 'had no snapshot on disk' : `its snapshot on disk has entries up to ${covered}`}`,
            snapshot === undefined ? [event] : [snapshot, event],
          );
      },
      atEnd() {
        if (logs === 0) return vacuous('no log was opened');
        return held(
          `${discards} times old entries were discarded, each time after a snapshot`,
          discards,
        );
      },
    };
  },
});

/** The same entries produce the same state, so snapshots at the same index can be compared. */
export const snapshotsAgree = eventInvariant<'log-opened' | 'snapshot-durable'>({
  name: 'snapshots-agree',
  description: 'snapshots of the same index have the same state, whichever node took them',
  reads: ['log-opened', 'snapshot-durable'],
  provedByItsEvents: true,
  begin() {
    const byIndex = new Map<number, Durable>();
    let logs = 0;
    return {
      onEvent(event) {
        if (event.event === 'log-opened') {
          logs++;
          return undefined;
        }
        const first = byIndex.get(event.index);
        if (first === undefined) byIndex.set(event.index, event);
        else if (first.digest !== event.digest || first.generation !== event.generation)
          return violated(
            `the snapshots of ${first.node} and ${event.node} at entry ${event.index} differ`,
            [first, event],
          );
      },
      atEnd: () =>
        logs === 0
          ? vacuous('no log was opened')
          : held(`snapshots at ${byIndex.size} indexes, the same on every node`, byIndex.size),
    };
  },
});
