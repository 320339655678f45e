/**
 * Trace events for renewed and revoked leases.
 *
 * Each `description` continues "the node …", and `shown` says where the report displays the event.
 * The module declaration adds the events to the types that `env.trace` accepts.
 */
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
    description: 'took a lease for expired, and asked to revoke it',
    shown: 'diagrams',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof leaseEvents> {}
}
