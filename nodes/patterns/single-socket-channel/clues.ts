/**
 * Finds clues about the connection over which a message came out of order. A clue is a sentence
 * that explains a finding from the nodes' traces.
 *
 * `find` gets the whole run's events of the types in `reads`, and the finding (a violation that a
 * checker reported). Its `evidence` is the events that broke an invariant. `only` filters events by
 * type. `offsetText(a, b)` describes time `a` relative to `b`, as in "35 ms before". A clue's
 * `[event, text]` pairs are drawn in the report.
 */
import { offsetText } from '../../../src/core/text/duration.ts';
import { clue, clueFinder, only } from '../../../src/core/seams/clue.ts';

/**
 * When an append (a leader's message with log entries) arrived out of order: reports how many
 * connections its sender had opened to the receiver, and when the last one.
 */
const newConnection = clueFinder({
  name: 'new-connection',
  reads: ['peer-connected'],
  *find(events, { evidence }) {
    const [append] = only(evidence, 'append-received');
    if (append === undefined) return;
    const opened = events.filter(
      ({ node, peer, timeNs }) =>
        node === append.peer && peer === append.node && timeNs <= append.timeNs,
    );
    const last = opened.at(-1);
    if (last !== undefined)
      yield clue(
        `${last.node} had opened its connection number ${opened.length} to ${last.peer} ${offsetText(last.timeNs, append.timeNs)}`,
        [last, `connected to ${last.peer}`],
      );
  },
});

export const singleSocketChannelClues = [newConnection];
