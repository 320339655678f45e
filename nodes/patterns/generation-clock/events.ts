/**
 * Trace events of a generation clock.
 *
 * Each `description` continues "the node …", and `shown` says where the report displays the event.
 * The module declaration adds the events to the types that `env.trace` accepts.
 */
import type { EventLabels, EventsOf } from '../../../src/core/model/trace.ts';

export const generationClockEvents = {
  'generation-entered': {
    fields: { generation: 'number' },
    description: 'entered a generation',
    shown: 'diagrams',
  },
  'vote-granted': {
    fields: { generation: 'number', to: 'node' },
    description: 'voted',
    shown: 'diagrams',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof generationClockEvents> {}
}
