/**
 * Finds clues about batches that were treated as one request. A clue is a sentence that explains a
 * finding from the nodes' traces.
 *
 * `find` gets the whole run's events of the types in `reads`, and the finding (a violation that a
 * checker reported). A clue's `[event, text]` pairs are drawn in the report.
 */
import { clue, clueFinder } from '../../../src/core/seams/clue.ts';

const repeatedBatch = clueFinder({
  name: 'repeated-batch',
  acceptsObserved: true,
  reads: ['batch-repeated'],
  *find(events) {
    for (const event of events) {
      const { node, peer, requests, refused } = event;
      const why =
        refused === 0
          ? 'its response was overdue'
          : `it contained a refusal (${refused} of ${requests})`;
      yield clue(`${node} sent a whole batch to ${peer} again, as new requests, when ${why}`, [
        event,
        'sent a batch again',
      ]);
    }
  },
});

const movedResult = clueFinder({
  name: 'moved-result',
  acceptsObserved: true,
  reads: ['result-moved'],
  *find(events) {
    for (const event of events)
      yield clue(
        `${event.node} gave result ${event.from} of a batch to its request ${event.to}; ${event.peer} had refused ${event.refused} of the requests`,
        [event, `gave result ${event.from} to request ${event.to}`],
      );
  },
});

export const requestBatchClues = [repeatedBatch, movedResult];
