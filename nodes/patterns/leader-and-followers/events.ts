/** Trace events of elections and leadership. */
import type { EventLabels, EventsOf } from '../../../src/core/model/trace.ts';

export const leaderAndFollowersEvents = {
  'leader-elected': {
    fields: { generation: 'number' },
    description: 'leads',
    shown: 'timeline',
    role: 'taken',
  },
  'leader-stepped-down': {
    fields: { generation: 'number', reason: 'string' },
    description: 'stepped down',
    shown: 'timeline',
    role: 'lost',
  },
  'leader-followed': {
    fields: { generation: 'number', leader: 'node' },
    description: "received a message of the generation's leader and follows it",
    shown: 'diagrams',
  },
  'leader-missed': {
    fields: { generation: 'number' },
    description: 'received no message of a leader for an election timeout',
    shown: 'diagrams',
  },
  'election-started': {
    fields: { generation: 'number', lastIndex: 'number', lastGeneration: 'number' },
    description: 'asked for votes, with a log that ends in the entry `lastIndex`',
    shown: 'evidence',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof leaderAndFollowersEvents> {}
}
