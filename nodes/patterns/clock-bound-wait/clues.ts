/**
 * Finds clues about whether nodes waited out the uncertainty of their clocks. A clue is a sentence
 * that explains a finding from the nodes' traces.
 */
import { clue, clueFinder, only } from '../../../src/core/seams/clue.ts';

const shortWaits = clueFinder({
  name: 'short-waits',
  reads: ['wait-cut-short', 'time-told'],
  *find(events, { type }) {
    const short = only(events, 'wait-cut-short');
    const countOf = (kind: string) => short.filter(({ of }) => of === kind).length;
    if (short.length > 0)
      yield clue(
        `In the run, ${countOf('commit')} commits and ${countOf('read')} reads returned without waiting out the uncertainty of the clock`,
      );
    else if (
      type === 'timestamp-inversion' &&
      only(events, 'time-told').every(({ leftMs }) => leftMs <= 0)
    )
      yield clue('Every node waited out the whole error that it assumed for its own clock');
  },
});

export const clockBoundWaitClues = [shortWaits];
