/** Trace events for renewed and revoked leases. */
import type { EventLabels, EventsOf } from '../../../src/core/model/trace.ts';

export const leaseEvents = {
  'lease-renewed': {
    fields: { lease: 'string', token: 'number', renewal: 'number', durationMs: 'number' },
    description: 'granted or renewed a lease for `durationMs`; `renewal` grows each time',
    shown: 'evidence',
  },
  'lease-revoked': {
    fields: { lease: 'string', token: 'number' },
    description: 'revoked a lease',
    shown: 'diagrams',
  },
  'lease-expired': {
    fields: { lease: 'string', token: 'number' },
    description: 'considered a lease expired, and asked to revoke it',
    shown: 'diagrams',
  },
  // For a user's nodes, whose lines have no exact times.
  'lease-timer-set': {
    fields: { lease: 'string', durationMs: 'number', clockMs: 'number' },
    description: 'began to count the time of a lease, when its monotonic clock showed `clockMs`',
    shown: 'evidence',
  },
  'lease-timer-fired': {
    fields: { lease: 'string', clockMs: 'number' },
    description: 'considered a lease expired, when its monotonic clock showed `clockMs`',
    shown: 'evidence',
  },
  // For the programs that take a lease from a lock service.
  'lock-acquired': {
    fields: {},
    optional: { lock: 'string', generation: 'id' },
    description: 'became the holder of a lock',
    shown: 'timeline',
  },
  'lock-used': {
    fields: {},
    optional: { lock: 'string' },
    description: 'began a piece of work as the holder of a lock',
    shown: 'evidence',
  },
  'lock-released': {
    fields: {},
    optional: { lock: 'string', generation: 'id' },
    description: 'gave a lock up, or noticed that it had lost it',
    shown: 'timeline',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof leaseEvents> {}
}
