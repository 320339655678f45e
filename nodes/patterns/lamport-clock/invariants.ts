/** The guarantees of a Lamport clock. */
import type { NodeId } from '../../../src/core/model/ids.ts';
import { eventInvariant, held, vacuous, violated } from '../../../src/core/seams/invariant.ts';
import type { Traced } from '../../../src/core/model/trace.ts';

/**
 * Checked on each direct step from cause to effect: from one event of a node to its next, and from
 * a message to what follows it. That implies it for every longer chain.
 */
export const timesFollowCauses = eventInvariant<'time-given'>({
  name: 'times-follow-causes',
  description:
    'each event has a higher time than all before it on its node, and all that had arrived there',
  reads: ['time-given'],
  provedByItsEvents: true,
  begin() {
    const newest = new Map<NodeId, Traced<'time-given'>>();
    let events = 0;
    return {
      onEvent(event) {
        const { node, time, received } = event;
        const before = newest.get(node);
        if (before !== undefined && time <= before.time)
          return violated(`${node} gave an event time ${time}, after it had given ${before.time}`, [
            before,
            event,
          ]);
        if (time <= received)
          return violated(
            `${node} gave an event time ${time}, after a message of time ${received} had arrived`,
            [event],
          );
        newest.set(node, event);
        events++;
      },
      atEnd: () =>
        events === 0
          ? vacuous('no event was given a time')
          : held(`${events} events, each later than its causes`),
    };
  },
});
