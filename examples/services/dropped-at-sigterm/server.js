/**
 * Invoices, with Fastify and pg. A request stores a task and is answered with 202. Each instance
 * works through the tasks in the background, a batch at a time.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import Fastify from 'fastify';
import { pool } from '../shared/db.js';

const fixed = process.env.FIXED === 'true';
const app = Fastify();
let stopping = false;

app.post('/invoices', async ({ body: { id, customer } }, reply) => {
  await pool.query('INSERT INTO tasks (invoice, customer) VALUES ($1, $2)', [id, customer]);
  return reply.code(202).send({ id });
});

/** Stands for a call to a PDF renderer. */
const render = ({ invoice, customer }) => sleep(20, `Invoice ${invoice} for customer ${customer}`);

/** A claim expires, so the tasks of an instance that was killed go to another. */
const claim = `UPDATE tasks SET claimed_until = now() + interval '3 seconds' WHERE invoice IN (
  SELECT invoice FROM tasks WHERE claimed_until < now() ORDER BY invoice LIMIT 50
  FOR UPDATE SKIP LOCKED) RETURNING invoice, customer`;

/** Waits out an outage of the database. Only for statements that are safe to repeat. */
async function persist(statement, values) {
  for (;;) {
    try {
      return await pool.query(statement, values);
    } catch (error) {
      console.error(`will retry: ${error.message}`);
      await sleep(200);
    }
  }
}

async function workOnBatch() {
  const { rows: batch } = await pool.query(claim);
  if (batch.length === 0) return sleep(200);
  const done = [];
  for (const task of batch) {
    if (stopping) break;
    const store = 'INSERT INTO invoices VALUES ($1, $2) ON CONFLICT DO NOTHING';
    await persist(store, [task.invoice, await render(task)]);
    done.push(task);
  }
  // The bug: after SIGTERM the loop ends early, and the rest of the batch is deleted with it.
  const finished = (fixed ? done : batch).map((task) => task.invoice);
  await persist('DELETE FROM tasks WHERE invoice = ANY($1)', [finished]);
}

process.once('SIGTERM', () => {
  console.log('SIGTERM: shutting down');
  stopping = true;
});

await app.listen({ host: '0.0.0.0', port: 3000 });
for (;;) {
  if (stopping) break;
  await workOnBatch().catch((error) => {
    console.error(`claim failed: ${error.message}`);
    return sleep(200);
  });
}
await app.close();
await pool.end();
