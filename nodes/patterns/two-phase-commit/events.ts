/** Trace events of two-phase commit. */
import type { EventLabels, EventsOf } from '../../../src/core/model/trace.ts';

export const twoPhaseCommitEvents = {
  // For a user's nodes.
  'yes-voted': {
    fields: { transaction: 'string' },
    description: 'has its vote to commit a transaction on disk',
    shown: 'evidence',
  },
  'transaction-ended': {
    fields: { transaction: 'string', as: 'string' },
    description: 'finished a transaction on disk, as `committed` or `aborted`',
    shown: 'evidence',
  },
  'commit-skipped': {
    fields: { transaction: 'string' },
    description: 'acknowledged a commit without a write, because it holds no locks for it',
    shown: 'evidence',
  },
  'key-shared': {
    fields: { key: 'string', transaction: 'string', other: 'string' },
    description: 'locked a key of another transaction that has not ended',
    shown: 'diagrams',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof twoPhaseCommitEvents> {}
}
