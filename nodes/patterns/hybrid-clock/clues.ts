/**
 * Finds clues about how a hybrid time relates to the host's clock. A clue is a sentence that
 * explains a finding from the nodes' traces.
 *
 * `find` gets the whole run's events of the types in `reads`, and the finding (a violation that a
 * checker reported). Its `evidence` is the events that broke an invariant. `only` filters events by
 * type.
 */
import { clue, clueFinder, only } from '../../../src/core/seams/clue.ts';
import { nsPerMs } from '../../../src/core/time.ts';
import { timesPerMs } from './hybrid-clock.ts';
import { hybridDurationText } from './duration-text.ts';

/**
 * Compares the offending time with the wall clock (`date`) of the node that gave it: the two are
 * equal, or the time leapt ahead, or it is ahead by a logical count. Both are in the same unit, of
 * which `timesPerMs` make a millisecond.
 */
const timeAndDate = clueFinder({
  name: 'time-and-date',
  reads: ['dated-time-given'],
  *find(events, { evidence }) {
    const suspect = only(evidence, 'time-given', 'dated-time-given').at(-1);
    const ofNode = events.filter(({ node }) => node === suspect?.node);
    // Find the same time among the node's events that have a date. It may be traced up to a
    // millisecond later than the evidence.
    const index = ofNode.findLastIndex(
      ({ time, timeNs }) => time === suspect!.time && timeNs <= suspect!.timeNs + nsPerMs,
    );
    if (index < 0) return;
    const { node, time, date } = ofNode[index]!;
    const before = ofNode[index - 1];
    if (time === date)
      yield clue(`That time is exactly the wall clock of ${node}, with a logical count of 0`);
    else if (time - date > leapMin && before !== undefined)
      yield clue(
        `The hybrid clock of ${node} moved by ${hybridDurationText(time - before.time)} in one step, to ${hybridDurationText(time - date)} ahead of its wall clock`,
      );
    else if (time > date)
      yield clue(
        `That time is ${hybridDurationText(time - date)} ahead of the wall clock of ${node}, or ${time - date} logical counts, after ${index} events there; by the end of the run it was ${ofNode.at(-1)!.time - ofNode.at(-1)!.date} counts after ${ofNode.length - 1} events`,
      );
  },
});

export const hybridClockClues = [timeAndDate];

/** A lead of more than a second over the wall clock counts as a leap. */
const leapMin = 1000 * timesPerMs;
