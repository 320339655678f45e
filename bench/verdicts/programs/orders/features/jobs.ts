/** A poll claims each order's job. With the bug a claim has no lease, so a crash orphans it. */
import { setTimeout } from 'node:timers/promises';
import { hasBug } from '../../service-kit/bugs.ts';
import { query } from '../../service-kit/postgres.ts';
import { every } from '../every.ts';
import { serveOrders } from '../orders.ts';

const workMs = 50;
const isExpired = "state = 'running' AND claimed_at < now() - interval '5 s'";
const isFree = hasBug('no-lease') ? "state = 'waiting'" : `state = 'waiting' OR ${isExpired}`;

every(250, async () => {
  const claimed = await query<{
    ref: string;
  }>(`UPDATE jobs SET state = 'running', claimed_at = now()
    WHERE ref IN (SELECT ref FROM jobs WHERE ${isFree} LIMIT 100 FOR UPDATE SKIP LOCKED) RETURNING ref`);
  if (claimed.length === 0) return;
  await setTimeout(workMs);
  const refs = claimed.map(({ ref }) => ref);
  await query("UPDATE jobs SET state = 'done' WHERE ref = ANY($1)", refs);
});

serveOrders(async ({ ref }) => {
  await query('INSERT INTO jobs (ref) VALUES ($1) ON CONFLICT DO NOTHING', ref);
});
