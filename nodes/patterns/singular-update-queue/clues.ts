/**
 * Finds clues about a queue that skipped updates. A clue is a sentence that explains a finding from
 * the nodes' traces.
 */
import { offsetText } from '../../../src/core/text/duration.ts';
import { clue, clueFinder, lastAt } from '../../../src/core/seams/clue.ts';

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
