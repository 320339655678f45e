/** Grants a lease to one node at a time, and stores registers for the node that holds it. */
import { serve } from '../shared/serve.ts';

export interface CoordinatorRequest {
  readonly from: string;
  /** Absent in a request for the lease. */
  readonly key?: string;
  readonly value?: unknown;
}

export interface CoordinatorResponse {
  readonly leader?: string;
  readonly value?: unknown;
}

const leaseMs = Number(process.env['LEASE_MS']);
const values = new Map<string, unknown>();
let leader: string | undefined;
let leaseEndMs = 0;

serve<CoordinatorRequest>(({ from, key, value }, reply) => {
  if (performance.now() > leaseEndMs) leader = key === undefined ? from : undefined;
  if (leader !== from) return reply(200, { leader });
  leaseEndMs = performance.now() + leaseMs;
  if (key === undefined) return reply(200, { leader });
  if (value !== undefined) values.set(key, value);
  return reply(200, { leader, value: values.get(key) ?? null });
});
