/**
 * Trace events for requests that are in the log twice.
 *
 * Each `description` continues "the node …", and `shown` says where the report displays the event.
 * The module declaration adds the events to the types that `env.trace` accepts.
 */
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
