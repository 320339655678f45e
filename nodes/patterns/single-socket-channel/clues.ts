/**
 * Finds clues about the connection over which a message came out of order. A clue is a sentence
 * that explains a finding from the nodes' traces.
 */
import { offsetText } from '../../../src/core/text/duration.ts';
import { clue, clueFinder, only } from '../../../src/core/seams/clue.ts';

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
