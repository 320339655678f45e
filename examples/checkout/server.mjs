/** A checkout that books a charge for an order. docs/start/tutorial.md finds its two bugs. */
import { randomUUID } from 'node:crypto';
import express from 'express';
import pg from 'pg';

const pool = new pg.Pool({
  connectionString: process.env.DATABASE_URL,
  connectionTimeoutMillis: 1000,
  query_timeout: 1000,
});
// A broken idle connection would otherwise end the process.
pool.on('error', (error) => console.error(`idle connection: ${error.message}`));

async function withRetries(work) {
  for (let attempt = 1; ; attempt++) {
    try {
      return await work();
    } catch (error) {
      if (attempt === 3) throw error;
      console.error(`retrying: ${error.message}`);
    }
  }
}

const insert = 'INSERT INTO charges VALUES ($1, $2, $3) ON CONFLICT (id) DO NOTHING';
const app = express().use(express.json());

app.post('/charges', async ({ body: { order, cents } }, response) => {
  await withRetries(() => pool.query(insert, [randomUUID(), order, cents]));
  response.status(201).json({ order });
});

app.listen(3000);
