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
    description: 'took a lease for expired, and asked to revoke it',
    shown: 'diagrams',
  },
} satisfies EventLabels;

declare module '../../../src/core/model/trace.ts' {
  interface TraceEvents extends EventsOf<typeof leaseEvents> {}
}
