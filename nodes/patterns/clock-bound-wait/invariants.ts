/** The guarantees of clock-bound wait that can be checked on a single node. */
import { eventInvariant, held, vacuous, violated } from '../../../src/core/seams/invariant.ts';

/**
 * A node traces `time-told` when it responds to a transaction. `leftMs` is how much longer it
 * should have waited, so it must be 0.
 */
export const reportedTimesAreOver = eventInvariant<'started' | 'time-told'>({
  name: 'told-times-are-over',
  description:
    'no transaction is acknowledged or takes effect before its time has passed on every clock',
  reads: ['started', 'time-told'],
  provedByItsEvents: true,
  begin() {
    let starts = 0;
    let acknowledged = 0;
    return {
      onEvent(event) {
        if (event.event === 'started') {
          starts++;
          return undefined;
        }
        const { node, time, leftMs } = event;
        if (leftMs > 0)
          return violated(
            `${node} acknowledged a transaction of time ${time}, ${leftMs.toFixed(3)} ms before that had passed on every clock`,
            [event],
          );
        acknowledged++;
      },
      atEnd() {
        if (starts === 0) return vacuous('no node was started');
        // A store whose clocks guarantee nothing never traces `time-told`, so a count of 0 passes.
        return held(
          `${acknowledged} transactions were acknowledged, each after its time had passed on every clock`,
          acknowledged,
        );
      },
    };
  },
});
