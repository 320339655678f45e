/** Trace events of the update queue. */
import type { EventLabels, EventsOf } from '../../../src/core/model/trace.ts';

export const singularUpdateQueueEvents = {
  'updates-waiting': {
    fields: { count: 'number', limit: 'number' },
    description: 'has more updates waiting or running than before',
    shown: 'evidence',
  },
  /**
   * Updates are numbered in the order of acceptance. `update` is this one's number, and `previous`
   * that of the one begun before. To keep the trace short, regular updates are traced only at the
   * numbers 1, 2, 4, 8 and so on.
   */
  'update-begun': {
    fields: { update: 'number', previous: 'number', unfinished: 'number' },
    description:
      'began an update while `unfinished` others had not finished: the first, out of turn, or at a new maximum',
    shown: 'evidence',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof singularUpdateQueueEvents> {}
}
