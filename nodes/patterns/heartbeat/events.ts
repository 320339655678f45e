/** Trace events about the health of another node. */
import type { EventLabels, EventsOf } from '../../../src/core/model/trace.ts';

export const heartbeatEvents = {
  'node-suspected': {
    fields: { peer: 'node' },
    description: 'received no heartbeat of a peer in time',
    shown: 'diagrams',
  },
  'node-trusted': {
    fields: { peer: 'node' },
    description: 'received a heartbeat of a suspected peer',
    shown: 'diagrams',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof heartbeatEvents> {}
}
