/** Trace events of the update queue. */
import type { EventLabels, EventsOf } from '../../../src/core/model/trace.ts';

export const singularUpdateQueueEvents = {
  'updates-waiting': {
    fields: { count: 'number', limit: 'number' },
    description: 'has more updates waiting or running than before',
    shown: 'evidence',
  },
  /**
   * `update` and `previous` number the updates in the order in which they were accepted. A new
   * maximum is traced when it is twice the last one.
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
