/** Trace events of a hybrid clock, in addition to those of a Lamport clock. */
import type { EventLabels, EventsOf } from '../../../src/core/model/trace.ts';

export const hybridClockEvents = {
  /** After a restart the clock continues from the limit on its disk, which counts as a date. */
  'dated-time-given': {
    fields: { time: 'number', date: 'number' },
    description: "gave an event a time when the host's clock showed `date`",
    shown: 'evidence',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof hybridClockEvents> {}
}
