/** Clues about how a hybrid time relates to the host's clock. */
import { clue, clueFinder, only } from '../../../src/core/seams/clue.ts';
import { nsPerMs } from '../../../src/core/time.ts';
import { timesPerMs } from './hybrid-clock.ts';
import { lengthOf } from './length.ts';

const timeAndDate = clueFinder({
  name: 'time-and-date',
  reads: ['dated-time-given'],
  *find(events, { evidence }) {
    const wrong = only(evidence, 'time-given', 'dated-time-given').at(-1);
    const own = events.filter(({ node }) => node === wrong?.node);
    const at = own.findLastIndex(
      ({ time, timeNs }) => time === wrong!.time && timeNs <= wrong!.timeNs + nsPerMs,
    );
    if (at < 0) return;
    const { node, time, date } = own[at]!;
    const before = own[at - 1];
    if (time === date)
      yield clue(`That time is exactly the wall clock of ${node}, with a logical count of 0`);
    else if (time - date > leapMin && before !== undefined)
      yield clue(
        `The hybrid clock of ${node} moved by ${lengthOf(time - before.time)} in one step, to ${lengthOf(time - date)} ahead of its wall clock`,
      );
    else if (time > date)
      yield clue(
        `That time is ${lengthOf(time - date)} ahead of the wall clock of ${node}, or ${time - date} logical counts, after ${at} events there; by the end of the run it was ${own.at(-1)!.time - own.at(-1)!.date} counts after ${own.length - 1} events`,
      );
  },
});

export const hybridClockClues = [timeAndDate];

const leapMin = 1000 * timesPerMs;
