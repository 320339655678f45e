/** Trace events of a write-ahead log. */
import type { EventLabels, EventsOf } from '../../../src/core/model/trace.ts';

export const writeAheadLogEvents = {
  'log-opened': {
    fields: { first: 'number', last: 'number' },
    description: 'started with the entries from `first` to `last` in its log',
    shown: 'diagrams',
  },
  'entry-appended': {
    fields: { index: 'number', generation: 'number' },
    description: 'has an entry on disk',
    shown: 'evidence',
  },
  'suffix-cut': {
    fields: { index: 'number' },
    description: 'removed the entries from `index` on from its log',
    shown: 'diagrams',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof writeAheadLogEvents> {}
}
