/** Trace events of nodes that own partitions. */
import type { EventLabels, EventsOf } from '../../../src/core/model/trace.ts';

export const fixedPartitionsEvents = {
  /** `change` counts the states of the partition. */
  'key-used': {
    fields: { key: 'string', place: 'string', partition: 'string', change: 'number' },
    description:
      'accepted work on a key as the owner of its partition; each later owner has a higher `change`',
    shown: 'evidence',
  },
  'join-planned': {
    fields: { moves: 'number', partitions: 'number', nodes: 'number' },
    description: 'asked for `moves` partitions when it joined; `nodes` includes it',
    shown: 'timeline',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof fixedPartitionsEvents> {}
}
