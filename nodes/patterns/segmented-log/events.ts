/**
 * Trace events for the files of a segmented log.
 *
 * Each `description` continues "the node …", and `shown` says where the report displays the event.
 * The module declaration adds the events to the types that `env.trace` accepts.
 */
import type { EventLabels, EventsOf } from '../../../src/core/model/trace.ts';

export const segmentedLogEvents = {
  'segment-begun': {
    fields: { base: 'number', first: 'number', last: 'number' },
    description: 'began a segment named `base` with the entry `first`, after the entry `last`',
    shown: 'diagrams',
  },
  'segments-discarded': {
    fields: { first: 'number' },
    description: 'removed all entries before `first` from its log',
    shown: 'diagrams',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof segmentedLogEvents> {}
}
