/** The event with which a user's node shows its counter. */
import type { EventLabels, EventsOf } from '../../../src/core/model/trace.ts';

export const versionVectorEvents = {
  'version-assigned': {
    fields: { version: 'number' },
    optional: { key: 'string' },
    description: 'has stored a write under the next value of its own counter',
    shown: 'evidence',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof versionVectorEvents> {}
}
