/** The guarantee of a pipeline: a slow peer does not make the sender keep ever more requests. */
import { eventInvariant, held, vacuous, violated } from '../../../src/core/seams/invariant.ts';

const events = ['started', 'requests-in-flight'] as const;

export const requestsInFlightAreBounded = eventInvariant<(typeof events)[number]>({
  name: 'requests-in-flight-are-bounded',
  description: 'no node has more outstanding requests to a peer than its limit',
  reads: events,
  provedByItsEvents: true,
  begin() {
    const nodes = new Set<string>();
    let most = 0;
    return {
      onEvent(event) {
        nodes.add(event.node);
        if (event.event === 'started') return undefined;
        const { node, peer, count, limit } = event;
        if (count > limit)
          return violated(
            `${node} had ${count} requests in flight to ${peer}, where ${limit} are allowed`,
            [event],
          );
        most = Math.max(most, count);
      },
      atEnd() {
        if (most > 0) return held(`at most ${most} requests to one peer were in flight`);
        return nodes.size === 1
          ? held('a single node sends no requests', 0)
          : vacuous('no request was sent to a peer');
      },
    };
  },
});
