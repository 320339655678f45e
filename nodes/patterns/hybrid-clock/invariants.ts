/** The guarantees of a hybrid clock beyond those of a Lamport clock. */
import { eventInvariant, held, vacuous, violated } from '../../../src/core/seams/invariant.ts';
import { hybridDurationText } from './duration-text.ts';

/**
 * A hybrid time is a host's wall clock (`date`), or an earlier time plus one. So the check runs one
 * imaginary clock over the events of all nodes: it advances by one at each event, or jumps to the
 * event's date if that is later. No real time may be ahead of that clock.
 *
 * It follows that times are ahead of the true date by at most the error of the fastest host clock.
 */
export const timesComeFromDates = eventInvariant<'started' | 'dated-time-given'>({
  name: 'times-come-from-dates',
  description: "no time is ahead of all dates that the hosts' clocks have shown",
  reads: ['started', 'dated-time-given'],
  begin() {
    let starts = 0;
    let timesChecked = 0;
    let imaginaryTime = 0;
    return {
      onEvent(event) {
        if (event.event === 'started') {
          starts++;
          return undefined;
        }
        const { node, time, date } = event;
        imaginaryTime = Math.max(imaginaryTime + 1, date);
        if (time > imaginaryTime)
          return violated(
            `${node} gave an event time ${time}, which is ${hybridDurationText(time - imaginaryTime)} after all that dates and counts explain`,
            [event],
          );
        timesChecked++;
      },
      atEnd() {
        if (starts === 0) return vacuous('no node was started');
        // A store whose clock ignores the date traces no such events, so a count of 0 passes.
        return held(`${timesChecked} times, none ahead of all hosts' dates`, timesChecked);
      },
    };
  },
});
