/** Trace events of data nodes that use the core. */
import type { EventLabels, EventsOf } from '../../../src/core/model/trace.ts';

export const consistentCoreEvents = {
  'lease-consulted': {
    fields: { lease: 'string', token: 'number' },
    description: 'is about to check whether its lease is alive',
    shown: 'evidence',
  },
  reassigned: {
    fields: { partition: 'string', as: 'string' },
    description: 'took part in moving a partition, as its `owner` or as its `receiver`',
    shown: 'diagrams',
  },
  'own-key-refused': {
    fields: { key: 'string', partition: 'string', state: 'string' },
    description: 'refused work on a partition that it owns; `state` is that of the handover',
    shown: 'evidence',
  },
  'map-read': {
    fields: { revision: 'number' },
    description: 'read the whole map from the core',
    shown: 'diagrams',
  },
  'changes-compacted': {
    fields: { revision: 'number' },
    description: 'asked for changes after a revision that the core no longer keeps',
    shown: 'diagrams',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof consistentCoreEvents> {}
}
