/**
 * Finds clues about whether nodes waited out the uncertainty of their clocks. A clue is a sentence
 * that explains a finding from the nodes' traces.
 *
 * `find` gets the whole run's events of the types in `reads`, and the finding (a violation that a
 * checker reported). `only` filters events by type.
 */
import { clue, clueFinder, only } from '../../../src/core/seams/clue.ts';

/**
 * Counts the commits and reads that returned too early. If timestamps were inverted although none
 * did, it reports that every node waited as long as it believed necessary.
 */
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
