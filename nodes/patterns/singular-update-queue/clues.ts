/**
 * Finds clues about a queue that skipped updates. A clue is a sentence that explains a finding from
 * the nodes' traces.
 *
 * `find` gets the whole run's events of the types in `reads`, and the finding (a violation that a
 * checker reported). Its `evidence` is the events that broke an invariant. `lastAt(events, x)` is
 * the last event at the node of `x`, up to the time of `x`. `offsetText(a, b)` describes time `a`
 * relative to `b`, as in "35 ms before". A clue's `[event, text]` pairs are drawn in the report.
 */
import { offsetText } from '../../../src/core/text/duration.ts';
import { clue, clueFinder, lastAt } from '../../../src/core/seams/clue.ts';

/** When a queue skipped an update: reports the last time before that at which it was full. */
const fullQueue = clueFinder({
  name: 'full-queue',
  reads: ['updates-waiting'],
  *find(events, { type, evidence: [skipped] }) {
    if (type !== 'updates-keep-their-turn' || skipped === undefined) return;
    const full = lastAt(
      events.filter(({ count, limit }) => count >= limit),
      skipped,
    );
    if (full !== undefined)
      yield clue(
        `The queue of ${full.node} had reached its limit of ${full.limit} updates ${offsetText(full.timeNs, skipped.timeNs)}`,
        [full, 'had a full queue'],
      );
  },
});

export const singularUpdateQueueClues = [fullQueue];
