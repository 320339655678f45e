/** The guarantees of a hybrid clock beyond those of a Lamport clock. */
import { eventInvariant, held, vacuous, violated } from '../../../src/core/seams/invariant.ts';
import { lengthOf } from './length.ts';

/**
 * No time is later than if a single clock had given all of them and had read every host date that a
 * node read. So times are ahead of the true date by at most the error of the fastest host clock.
 */
export const timesComeFromDates = eventInvariant<'started' | 'dated-time-given'>({
  name: 'times-come-from-dates',
  description: "no time is ahead of all dates that the hosts' clocks have shown",
  reads: ['started', 'dated-time-given'],
  begin() {
    let starts = 0;
    let timesChecked = 0;
    let latest = 0;
    return {
      onEvent(event) {
        if (event.event === 'started') {
          starts++;
          return undefined;
        }
        const { node, time, date } = event;
        latest = Math.max(latest + 1, date);
        if (time > latest)
          return violated(
            `${node} gave an event time ${time}, which is ${lengthOf(time - latest)} after all that dates and counts explain`,
            [event],
          );
        timesChecked++;
      },
      atEnd() {
        if (starts === 0) return vacuous('no node was started');
        // A store may use a clock that ignores the date, so this is a pass and not an unknown.
        return held(`${timesChecked} times, none ahead of all hosts' dates`, timesChecked);
      },
    };
  },
});
