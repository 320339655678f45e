/** Trace events for the files of a segmented log. */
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
