/** Trace events of a generation clock. */
import type { EventLabels, EventsOf } from '../../../src/core/model/trace.ts';

export const generationClockEvents = {
  'generation-entered': {
    fields: { generation: 'number' },
    description: 'entered a generation',
    shown: 'diagrams',
  },
  'vote-granted': {
    fields: { generation: 'number', to: 'node' },
    description: 'voted',
    shown: 'diagrams',
  },
  'vote-received': {
    fields: { generation: 'number', from: 'node' },
    description: 'received a vote as a candidate',
    shown: 'evidence',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof generationClockEvents> {}
}
