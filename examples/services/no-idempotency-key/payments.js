/** A mock of a payment provider. Faults kill it too, so it keeps its charges in a file. */
import { DatabaseSync } from 'node:sqlite';
import express from 'express';

const db = new DatabaseSync(process.env.DATABASE_FILE);
db.exec(`PRAGMA journal_mode = WAL;
  CREATE TABLE IF NOT EXISTS charges (id INTEGER PRIMARY KEY, key UNIQUE, "order", amount)`);

// A key that is known returns its first charge. Charges without a key never conflict.
const insert = db.prepare(`INSERT INTO charges (key, "order", amount) VALUES (?, ?, ?)
  ON CONFLICT (key) DO UPDATE SET key = key RETURNING *`);

const app = express().use(express.json());

app.post('/charges', (request, response) => {
  const { order, amount } = request.body;
  const [charge] = insert.all(request.get('idempotency-key') ?? null, order, amount);
  response.status(201).json(charge);
});

app.get('/charges', (_, response) => response.json(db.prepare('SELECT * FROM charges').all()));

app.listen(4000);
