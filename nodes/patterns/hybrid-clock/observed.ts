/** The guarantees of a hybrid clock, as far as a user's events can prove them. */
import type { Observed } from '../../../src/core/model/observed.ts';
import { violated } from '../../../src/core/seams/invariant.ts';
import { claimOf, observedInvariant } from '../../../src/core/seams/observed-invariant.ts';
import { timesComeFromDates } from './invariants.ts';

interface ClockState {
  previous?: number;
  dated?: Observed<'dated-time-given'>;
  given?: Observed<'time-given'>;
}

/**
 * The date that explains a time may be in a line that another node has lost. So each step is judged
 * where it is made: a time is the date, or one more than the previous or a received time.
 */
export const observedTimesComeFromDates = observedInvariant({
  ...claimOf(timesComeFromDates),
  needs: {
    fields: { 'dated-time-given': ['time', 'date'], 'time-given': ['time', 'received'] },
    events: [['dated-time-given'], ['time-given']],
    situation: 'a time that follows another',
    order: 'stream',
    complete: true,
  },
  begin(group) {
    const clocks = new Map<string, ClockState>();
    return {
      onEvent(event) {
        const clock = clocks.getOrInsertComputed(group.streamOf(event), () => ({}));
        if (event.event === 'time-given') clock.given = event;
        else clock.dated = event;
        const { previous, dated, given } = clock;
        if (dated === undefined || dated.time !== given?.time) return undefined;
        clock.previous = dated.time;
        if (previous === undefined) return undefined;
        group.countCase();
        const explained = Math.max(dated.date, previous + 1, given.received + 1);
        if (dated.time <= explained) return undefined;
        return violated(
          `${dated.node} gave an event time ${dated.time}, but its date, its previous time and its messages explain at most ${explained}`,
          [dated],
        );
      },
    };
  },
});
