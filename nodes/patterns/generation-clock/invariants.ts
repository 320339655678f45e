/** The guarantees of a generation clock. */
import type { NodeId } from '../../../src/core/model/ids.ts';
import { eventInvariant, held, vacuous, violated } from '../../../src/core/seams/invariant.ts';
import type { Traced } from '../../../src/core/model/trace.ts';

const generationEvents = ['generation-entered', 'vote-granted', 'leader-elected'] as const;
type GenerationEvent = (typeof generationEvents)[number];

/**
 * A node is in a generation when it enters it, votes in it or leads it. A restarted node enters the
 * generation on its disk again, which does not count as going back.
 */
export const generationNeverGoesBack = eventInvariant<GenerationEvent>({
  name: 'generation-never-goes-back',
  description: "no node's generation goes back, not even over a restart",
  reads: generationEvents,
  provedByItsEvents: true,
  begin() {
    const newest = new Map<NodeId, Traced<GenerationEvent>>();
    return {
      onEvent(event) {
        const earlier = newest.get(event.node);
        if (earlier !== undefined && event.generation < earlier.generation)
          return violated(
            `${event.node} was in generation ${earlier.generation}, and later in generation ${event.generation}`,
            [earlier, event],
          );
        newest.set(event.node, event);
      },
      atEnd: () =>
        newest.size === 0
          ? vacuous('no node entered a generation')
          : held(`the generations of ${newest.size} nodes only grew`),
    };
  },
});
