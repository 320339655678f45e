/** Trace events of gossip. */
import type { EventLabels, EventsOf } from '../../../src/core/model/trace.ts';

export const gossipEvents = {
  'member-state': {
    fields: { member: 'node', state: 'string' },
    description: 'changed its belief about a member',
    shown: 'diagrams',
  },
  'gossip-round': {
    fields: { digests: 'number', fanOut: 'number' },
    description: 'ended a round in which it sent `digests` digests, of at most `fanOut`',
    shown: 'evidence',
  },
  'entry-known': {
    fields: { owner: 'node', key: 'string', version: 'number' },
    description: 'has this version of an entry of its own or of another node',
    shown: 'evidence',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof gossipEvents> {}
}
