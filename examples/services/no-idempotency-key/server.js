/** A checkout, with Express. It charges an order at a payment provider, and retries on errors. */
import express from 'express';

const fixed = process.env.FIXED === 'true';
const app = express().use(express.json());

async function charge(order, amount) {
  // The bug: without a key, the provider takes a retry for a new charge.
  const key = fixed ? { 'idempotency-key': `order-${order}` } : {};
  const response = await fetch(`${process.env.PAYMENTS_URL}/charges`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', ...key },
    body: JSON.stringify({ order, amount }),
    signal: AbortSignal.timeout(2000),
  });
  if (!response.ok) throw new Error(`the provider answered ${response.status}`);
  return response.json();
}

app.post('/orders/:id/payment', async (request, response) => {
  const order = Number(request.params.id);
  for (let attempt = 1; attempt <= 3; attempt++) {
    try {
      return response.status(201).json(await charge(order, request.body.amount));
    } catch (error) {
      console.error(`order ${order}, attempt ${attempt}: ${error.cause?.message ?? error.message}`);
    }
  }
  response.status(502).json({ error: 'the payment provider did not answer' });
});

app.listen(3000);
