/** Trace events for requests that waited. */
import type { EventLabels, EventsOf } from '../../../src/core/model/trace.ts';

export const requestWaitingListEvents = {
  'request-answered': {
    fields: { request: 'string', index: 'number' },
    description: 'responded to a request; `index` is that of its entry',
    shown: 'evidence',
  },
  'answer-relayed': {
    fields: { request: 'string', leader: 'node' },
    description: 'passed the response of a leader on to its own client',
    shown: 'evidence',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof requestWaitingListEvents> {}
}
