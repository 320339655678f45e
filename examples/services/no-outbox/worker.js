/** Ships orders. With the fix, it also moves messages from the outbox to the queue. */
import { setTimeout as sleep } from 'node:timers/promises';
import { pool } from '../shared/db.js';
import { openQueue, startWorker } from '../shared/queue.js';

const fixed = process.env.FIXED === 'true';

startWorker('shipping', async ({ data }) => {
  await pool.query('INSERT INTO shipments VALUES ($1) ON CONFLICT DO NOTHING', [data.order]);
});

/** A row is deleted only after its job is in the queue, so each is sent at least once. */
async function relay(queue) {
  const { rows } = await pool.query('SELECT order_id FROM outbox LIMIT 200');
  const orders = rows.map((row) => row.order_id);
  if (orders.length === 0) return;
  await queue.addBulk(orders.map((order) => ({ name: 'ship', data: { order } })));
  await pool.query('DELETE FROM outbox WHERE order_id = ANY($1)', [orders]);
}

if (fixed) {
  const shipping = openQueue('shipping');
  for (;;) {
    await relay(shipping).catch((error) => console.error(`outbox: ${error.message}`));
    await sleep(100);
  }
}
