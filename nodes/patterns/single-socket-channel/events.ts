/** Trace events for connections to peers and the order of received messages. */
import type { EventLabels, EventsOf } from '../../../src/core/model/trace.ts';

export const singleSocketChannelEvents = {
  'peer-connected': {
    fields: { peer: 'node' },
    description: 'connected to a peer',
    shown: 'evidence',
  },
  'peer-disconnected': {
    fields: { peer: 'node' },
    description: 'lost or closed one of its connections to a peer',
    shown: 'evidence',
  },
  /** Appends are numbered within a generation; `previous` is 0 for the first. */
  'append-received': {
    fields: { peer: 'node', generation: 'number', append: 'number', previous: 'number' },
    description: 'received an append that does not follow `previous`, or the first of a generation',
    shown: 'evidence',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof singleSocketChannelEvents> {}
}
