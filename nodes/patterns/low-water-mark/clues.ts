/**
 * Finds clues about a node whose state came from a snapshot. A clue is a sentence that explains a
 * finding from the nodes' traces.
 *
 * `find` gets the whole run's events of the types in `reads`, and the finding (a violation that a
 * checker reported). Its `evidence` is the events that broke an invariant. Its `calls` are client
 * operations, each with its function `f`. `only` filters events by type. `lastAt(events, x)` is the
 * last event at the node of `x`, up to the time of `x`. `offsetText(a, b)` describes time `a`
 * relative to `b`, as in "35 ms before". A clue's `[event, text]` pairs are drawn in the report.
 */
import { offsetText } from '../../../src/core/text/duration.ts';
import { aboutRestart, clue, clueFinder, lastAt, only } from '../../../src/core/seams/clue.ts';

/**
 * Reports that a node of the finding had restarted or installed a snapshot, and which snapshot it
 * had on disk then.
 */
const restoredState = clueFinder({
  name: 'restored-state',
  reads: ['started', 'snapshot-durable', 'snapshot-installed'],
  *find(events, { type, calls: [call], evidence, toNs }) {
    if (type !== 'missing-event' && type !== 'snapshots-agree') return;
    // The nodes and times to look at: those of the finding's call, or else of its evidence.
    const moments = call ? [{ node: call.node, timeNs: toNs }] : evidence;
    for (const moment of moments) {
      const restore = lastAt(only(events, 'started', 'snapshot-installed'), moment);
      const snapshot = restore && lastAt(only(events, 'snapshot-durable'), restore);
      if (restore === undefined || snapshot === undefined) continue;
      const restoration =
        restore.event === 'started' ? 'restarted' : "installed the leader's snapshot";
      yield aboutRestart(
        clue(
          `${restore.node} had ${restoration} ${offsetText(restore.timeNs, moment.timeNs)}; the last snapshot that it had reported as on disk then ends at entry ${snapshot.index}`,
          [restore, restoration],
        ),
        restore.event === 'started',
      );
    }
  },
});

/** Reports a snapshot whose state has the same checksum (`digest`) as one at a lower index. */
const outdatedSnapshot = clueFinder({
  name: 'outdated-snapshot',
  acceptsObserved: true,
  reads: ['snapshot-durable'],
  *find(events, { type, evidence }) {
    if (type !== 'snapshots-agree') return;
    for (const { node, index, digest } of only(evidence, 'snapshot-durable')) {
      const same = events.find((each) => each.digest === digest && each.index < index);
      if (same !== undefined)
        yield clue(
          `The snapshot of ${node} has the index ${index}, but the state of the earlier snapshot at entry ${same.index}`,
        );
    }
  },
});

export const lowWaterMarkClues = [outdatedSnapshot, restoredState];
