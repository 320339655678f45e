/** Trace events for ballots and values. */
import type { EventLabels, EventsOf } from '../../../src/core/model/trace.ts';

export const paxosEvents = {
  'ballot-promised': {
    fields: { ballot: 'number' },
    optional: { slot: 'id' },
    description: 'promised a ballot',
    shown: 'diagrams',
  },
  'value-accepted': {
    fields: { ballot: 'number', slot: 'id', value: 'string' },
    description: 'has an accepted value on disk',
    shown: 'evidence',
  },
  'value-chosen': {
    fields: { slot: 'id', value: 'string' },
    description: 'learned a chosen value and applies it',
    shown: 'evidence',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof paxosEvents> {}
}
