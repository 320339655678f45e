/** Trace events of a Lamport clock. */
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
