/**
 * Trace events for transactions that take effect or are acknowledged.
 *
 * Each `description` continues "the node …", and `shown` says where the report displays the event.
 * The module declaration adds the events to the types that `env.trace` accepts.
 */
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
