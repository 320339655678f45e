/** Wallets, with Express and pg. A deposit changes the balance and adds an entry to the ledger. */
import express from 'express';
import { transaction } from '../shared/db.js';

const fixed = process.env.FIXED === 'true';
const app = express().use(express.json());

app.post('/wallets/:id/deposits', async (request, response) => {
  const { id } = request.params;
  const { amount } = request.body;
  const balance = await transaction(async (db) => {
    // The bug: without a lock, two deposits read the same balance, and one overwrites the other.
    const lock = fixed ? 'FOR UPDATE' : '';
    const { rows } = await db.query(`SELECT balance FROM wallets WHERE id = $1 ${lock}`, [id]);
    if (rows.length === 0) return undefined;
    const sum = rows[0].balance + amount;
    await db.query('UPDATE wallets SET balance = $2 WHERE id = $1', [id, sum]);
    await db.query('INSERT INTO entries VALUES ($1, $2)', [id, amount]);
    return sum;
  });
  if (balance === undefined) response.status(404).json({ error: 'no such wallet' });
  else response.status(201).json({ balance });
});

app.listen(3000);
