/** Orders, with Express, pg and BullMQ. Each order is stored, and a worker ships it. */
import express from 'express';
import { pool, transaction } from '../shared/db.js';
import { openQueue } from '../shared/queue.js';

const fixed = process.env.FIXED === 'true';
const shipping = openQueue('shipping');
const app = express().use(express.json());

app.post('/orders', async (request, response) => {
  const { id, product } = request.body;
  if (fixed) {
    await transaction(async (db) => {
      await db.query('INSERT INTO orders VALUES ($1, $2)', [id, product]);
      await db.query('INSERT INTO outbox VALUES ($1)', [id]);
    });
  } else {
    // The bug: if anything fails between these two writes, the order exists and is never shipped.
    await pool.query('INSERT INTO orders VALUES ($1, $2)', [id, product]);
    await shipping.add('ship', { order: id });
  }
  response.status(201).json({ id });
});

app.listen(3000);
