/** Trace events of quorums without a leader. */
import type { EventLabels, EventsOf } from '../../../src/core/model/trace.ts';

export const leaderlessQuorumEvents = {
  'quorums-chosen': {
    fields: { read: 'number', write: 'number', members: 'number' },
    description: 'waits for so many replicas in a read and in a write',
    shown: 'evidence',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof leaderlessQuorumEvents> {}
}
