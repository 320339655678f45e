/**
 * Finds clues about a node whose state came from a snapshot. A clue is a sentence that explains a
 * finding from the nodes' traces.
 */
import { offsetText } from '../../../src/core/text/duration.ts';
import { clue, clueFinder, lastAt, only } from '../../../src/core/seams/clue.ts';

const restoredState = clueFinder({
  name: 'restored-state',
  reads: ['started', 'snapshot-durable', 'snapshot-installed'],
  *find(events, { type, calls: [call], evidence, toNs }) {
    if (type !== 'missing-event' && type !== 'snapshots-agree') return;
    for (const moment of call ? [{ node: call.node, timeNs: toNs }] : evidence) {
      const restore = lastAt(only(events, 'started', 'snapshot-installed'), moment);
      const snapshot = restore && lastAt(only(events, 'snapshot-durable'), restore);
      if (restore === undefined || snapshot === undefined) continue;
      const restoration =
        restore.event === 'started' ? 'restarted' : "installed the leader's snapshot";
      yield clue(
        `${restore.node} had ${restoration} ${offsetText(restore.timeNs, moment.timeNs)}; the last snapshot that it had reported as on disk then ends at entry ${snapshot.index}`,
        [restore, restoration],
      );
    }
  },
});

const outdatedSnapshot = clueFinder({
  name: 'outdated-snapshot',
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
