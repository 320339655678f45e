/** Credits each refund to its customer, and sends a confirmation. */
import { setTimeout as sleep } from 'node:timers/promises';
import { pool, transaction } from '../shared/db.js';
import { startWorker } from '../shared/queue.js';

const fixed = process.env.FIXED === 'true';

/** Stands for a call to a mail server. */
const sendConfirmation = () => sleep(50);

const credit = (db, { customer, refund }) =>
  db.query('INSERT INTO credits VALUES ($1, $2)', [customer, refund]);

startWorker('refunds', async (job) => {
  if (fixed) {
    await transaction(async (db) => {
      const mark = 'INSERT INTO finished_jobs VALUES ($1) ON CONFLICT DO NOTHING';
      const { rowCount } = await db.query(mark, [job.id]);
      if (rowCount === 1) await credit(db, job.data);
    });
  } else {
    // The bug: a job that fails or stalls after this write runs again, and credits again.
    await credit(pool, job.data);
  }
  await sendConfirmation();
});
