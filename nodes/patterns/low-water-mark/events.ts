/** Trace events for snapshots. */
import type { EventLabels, EventsOf } from '../../../src/core/model/trace.ts';

export const lowWaterMarkEvents = {
  /** Traced when it is written, and again at each start. */
  'snapshot-durable': {
    fields: { index: 'number', generation: 'number', digest: 'string' },
    description:
      'has a snapshot on disk of the log up to `index`; `digest` is the checksum of the state',
    shown: 'diagrams',
  },
  'snapshot-installed': {
    fields: { index: 'number', generation: 'number' },
    description: "replaced its state by the leader's snapshot",
    shown: 'timeline',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof lowWaterMarkEvents> {}
}
