/** Trace events of owners of ranges. */
import type { EventLabels, EventsOf } from '../../../src/core/model/trace.ts';

export const keyRangePartitionsEvents = {
  'range-split': {
    fields: { range: 'string', at: 'string', keys: 'number' },
    description: 'split its range that begins at `range`; the upper half begins at `at`',
    shown: 'timeline',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof keyRangePartitionsEvents> {}
}
