/** Wallets, with Fastify and pg. A transaction that fails is tried again. */
import { randomUUID } from 'node:crypto';
import Fastify from 'fastify';
import { transaction } from '../shared/db.js';

const fixed = process.env.FIXED === 'true';
const app = Fastify({ logger: { level: 'warn' } });

async function withRetries(work) {
  for (let attempt = 1; ; attempt++) {
    try {
      return await transaction(work);
    } catch (error) {
      // The bug: an error does not mean a rollback. COMMIT may have arrived, and its reply not.
      if (attempt === 3) throw error;
      app.log.warn(`retrying the transaction: ${error.message}`);
    }
  }
}

app.post('/wallets/:id/deposits', async (request, reply) => {
  const values = [request.params.id, request.body.amount];
  // The fix: all attempts use one entry id, so a later one notices an earlier one that committed.
  const entryId = fixed ? randomUUID() : undefined;
  await withRetries(async (db) => {
    const { rowCount } = await db.query(
      'INSERT INTO entries (wallet, amount, id) VALUES ($1, $2, $3) ON CONFLICT (id) DO NOTHING',
      [...values, entryId ?? randomUUID()],
    );
    if (rowCount === 0) return;
    await db.query('UPDATE wallets SET balance = balance + $2 WHERE id = $1', values);
  });
  return reply.code(201).send({ amount: request.body.amount });
});

await app.listen({ host: '0.0.0.0', port: 3000 });
