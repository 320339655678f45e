/** Trace events for transactions that take effect or are acknowledged. */
import type { EventLabels, EventsOf } from '../../../src/core/model/trace.ts';

export const clockBoundWaitEvents = {
  'time-told': {
    fields: { time: 'number', leftMs: 'number' },
    description: 'responded to a transaction, `leftMs` before its time had passed on every clock',
    shown: 'evidence',
  },
  'wait-cut-short': {
    fields: { of: 'string' },
    description: 'responded to a `commit` or a `read` before its time had passed on every clock',
    shown: 'evidence',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof clockBoundWaitEvents> {}
}
