/**
 * Trace events for requests that waited.
 *
 * Each `description` continues "the node …", and `shown` says where the report displays the event.
 * The module declaration adds the events to the types that `env.trace` accepts.
 */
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
