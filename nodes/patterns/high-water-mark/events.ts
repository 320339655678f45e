/** Trace events of the high-water mark. */
import type { EventLabels, EventsOf } from '../../../src/core/model/trace.ts';

export const highWaterMarkEvents = {
  'high-water-mark-moved': {
    fields: { mark: 'number', generation: 'number' },
    description: 'moved its high-water mark',
    shown: 'diagrams',
  },
  'entry-applied': {
    fields: { index: 'number', generation: 'number', digest: 'string' },
    description: 'applied an entry; `digest` is the checksum of its command',
    shown: 'evidence',
  },
  'state-digested': {
    fields: { index: 'number', digest: 'string', scope: 'string' },
    description: 'had data with the checksum `digest` after entry `index`; `scope` is optional',
    shown: 'evidence',
  },
  'state-left-out': {
    fields: { reason: 'string' },
    description: 'was left out of a comparison of idle replicas; dsp records this itself',
    shown: 'evidence',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof highWaterMarkEvents> {}
}
