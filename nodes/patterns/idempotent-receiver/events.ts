/** Trace events for requests that are in the log twice. */
import type { EventLabels, EventsOf } from '../../../src/core/model/trace.ts';

export const idempotentReceiverEvents = {
  'request-repeated': {
    fields: { request: 'string', index: 'number', first: 'number', as: 'string' },
    description:
      'has `executed` or `skipped` a request that it knew from the entry `first`, if that is not 0',
    shown: 'diagrams',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof idempotentReceiverEvents> {}
}
