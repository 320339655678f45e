/** A lock service with one lease. Each new holder gets the next generation. */
import { serve } from '../shared/serve.ts';

const leaseMs = 2000;
let lease = { owner: '', generation: 0, endsMs: 0 };

serve<{ readonly owner: string }>(({ owner }, reply) => {
  const nowMs = performance.now();
  const isFree = nowMs >= lease.endsMs;
  if (!isFree && lease.owner !== owner) return reply(200, null);
  lease = { owner, generation: lease.generation + Number(isFree), endsMs: nowMs + leaseMs };
  reply(200, lease.generation);
});
