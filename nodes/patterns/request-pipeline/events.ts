/** Trace events for requests in flight. */
import type { EventLabels, EventsOf } from '../../../src/core/model/trace.ts';

export const requestPipelineEvents = {
  'requests-in-flight': {
    fields: { peer: 'node', count: 'number', limit: 'number' },
    description:
      'has more outstanding requests to a peer: twice the last maximum, or above the limit',
    shown: 'evidence',
  },
  'answer-mismatched': {
    fields: { peer: 'node', answer: 'number', request: 'number' },
    description: 'matched a response to a request with another number',
    shown: 'diagrams',
  },
  'number-reused': {
    fields: { peer: 'node', request: 'number' },
    description: 'sent a request under the number of an earlier one',
    shown: 'diagrams',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof requestPipelineEvents> {}
}
