/** Trace events of batches. */
import type { EventLabels, EventsOf } from '../../../src/core/model/trace.ts';

export const requestBatchEvents = {
  'batch-repeated': {
    fields: { peer: 'node', requests: 'number', refused: 'number' },
    description:
      'sent a batch again under new ids: after `refused` refusals in it, or if 0 after a timeout',
    shown: 'diagrams',
  },
  'result-moved': {
    fields: { peer: 'node', from: 'number', to: 'number', refused: 'number' },
    description: 'gave the result at index `from` of a batch to the request at index `to`',
    shown: 'diagrams',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof requestBatchEvents> {}
}
