/** An API that queues a job for each order, and a worker that leases each job for an hour. */
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';
import { serve } from '../shared/serve.ts';

const logError = (error: unknown): void => console.error(String(error));
const pool = new pg.Pool({ host: 'db', user: 'postgres' })
  .on('error', logError)
  .on('connect', (client) => client.on('error', logError));

const isDue =
  process.env['BUG'] === 'never-reclaims'
    ? 'leased_at IS NULL'
    : "leased_at IS NULL OR leased_at < now() - interval '1 hour'";

const claim = `UPDATE jobs SET leased_at = now()
  WHERE id IN (SELECT id FROM jobs WHERE ${isDue} LIMIT 20 FOR UPDATE SKIP LOCKED)
  RETURNING id, payload`;

async function work(): Promise<void> {
  const { rows } = await pool.query<{ id: number; payload: { order: number } }>(claim);
  await sleep(100);
  for (const { id, payload } of rows) {
    await pool.query('INSERT INTO shipped VALUES ($1) ON CONFLICT DO NOTHING', [payload.order]);
    await pool.query('DELETE FROM jobs WHERE id = $1', [id]);
  }
}

if (process.argv[2] === 'worker') for (;;) await work().catch(() => sleep(200));

serve<{ readonly id: number }>(({ id }, reply) => {
  pool.query('INSERT INTO jobs (payload) VALUES ($1)', [{ order: id }]).then(
    () => reply(200, null),
    (error: unknown) => reply(500, String(error)),
  );
});
