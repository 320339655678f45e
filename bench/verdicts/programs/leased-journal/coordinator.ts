/** Grants one lease, and keeps the registers that its holder commits. */
import type { Value } from 'dsp-harness';
import { serve } from '../shared/serve.ts';

interface Request {
  readonly node: string;
  readonly renews?: boolean;
  readonly key?: string;
  readonly value?: Value;
}

const leaseMs = 1500;
const values = new Map<string, Value>();
let leader: string | null = null;
let expiryMs = 0;

serve<Request>(({ node, renews, key, value }, reply) => {
  if (performance.now() > expiryMs) leader = renews === true ? node : null;
  if (renews === true && leader === node) expiryMs = performance.now() + leaseMs;
  if (key === undefined) return reply(200, leader);
  if (leader !== node) return reply(409, 'not the leader');
  if (value !== undefined) values.set(key, value);
  reply(200, values.get(key) ?? null);
});
