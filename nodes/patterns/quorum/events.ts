/** The event by which a user's node says how large a majority is. The demos' members are fixed. */
import type { EventLabels, EventsOf } from '../../../src/core/model/trace.ts';

export const quorumEvents = {
  'voters-counted': {
    fields: { voters: 'number' },
    description: 'needs a majority of so many voting members',
    shown: 'evidence',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof quorumEvents> {}
}
