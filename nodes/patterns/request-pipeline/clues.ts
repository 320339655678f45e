/**
 * Finds clues about responses that reached the wrong request. A clue is a sentence that explains a
 * finding from the nodes' traces.
 *
 * `find` gets the whole run's events of the types in `reads`, and the finding (a violation that a
 * checker reported). A clue's `[event, text]` pairs are drawn in the report.
 */
import { clue, clueFinder } from '../../../src/core/seams/clue.ts';

const mismatchedResponse = clueFinder({
  name: 'mismatched-answer',
  acceptsObserved: true,
  reads: ['answer-mismatched'],
  *find(events) {
    for (const event of events)
      yield clue(
        `${event.node} took the response of ${event.peer} to its pipelined request ${event.answer} for the response to request ${event.request}`,
        [event, `gave response ${event.answer} to request ${event.request}`],
      );
  },
});

const reusedNumber = clueFinder({
  name: 'reused-number',
  acceptsObserved: true,
  reads: ['number-reused'],
  *find(events) {
    for (const event of events)
      yield clue(
        `${event.node} sent a request to ${event.peer} under the number ${event.request}, which an earlier request had used; responses are matched by this number`,
        [event, `reused the request number ${event.request}`],
      );
  },
});

export const requestPipelineClues = [mismatchedResponse, reusedNumber];
