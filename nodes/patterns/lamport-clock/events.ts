/**
 * Trace events of a Lamport clock.
 *
 * Each `description` continues "the node …", and `shown` says where the report displays the event.
 * The module declaration adds the events to the types that `env.trace` accepts.
 */
import type { EventLabels, EventsOf } from '../../../src/core/model/trace.ts';

export const lamportClockEvents = {
  'time-given': {
    fields: { time: 'number', received: 'number' },
    description:
      'gave an event its time; `received` is the highest time in its messages since its start, or 0',
    shown: 'evidence',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof lamportClockEvents> {}
}
