/** A mock of a payment provider. It keeps its charges in a file, which survives a kill. */
import { appendFileSync, readFileSync } from 'node:fs';
import express from 'express';

const file = process.env.CHARGES_FILE;
appendFileSync(file, '');
const lines = readFileSync(file, 'utf8').split('\n').filter(Boolean);
const charges = lines.map((line) => JSON.parse(line));

const app = express().use(express.json());

app.post('/charges', (request, response) => {
  const key = request.get('idempotency-key');
  // A key that is known returns its first charge. Charges without a key never conflict.
  let charge = key && charges.find((each) => each.key === key);
  if (!charge) {
    const { order, amount } = request.body;
    charge = { id: charges.length + 1, key, order, amount };
    appendFileSync(file, `${JSON.stringify(charge)}\n`);
    charges.push(charge);
  }
  response.status(201).json(charge);
});

app.get('/charges', (_, response) => response.json(charges));

app.listen(4000);
