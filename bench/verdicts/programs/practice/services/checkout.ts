// A shop checkout that charges a stored card.
//
// Why it is correct: the order is committed as pending before the charge, and every attempt sends
// the same idempotency key. A reconciler finishes pending orders, so each order is charged exactly
// once, even after a 202 or 500. Attempts are recorded for support, and analytics are best effort.
//
// The bug: the idempotency key belongs to the attempt instead of the order. If the provider's
// reply is lost or cannot be saved, the reconciler charges the customer again.

import { callProvider } from '../shared/clients.ts';
import { db } from '../shared/db.ts';
import { bestEffort } from '../shared/failures.ts';
import { Reply } from '../shared/http.ts';
import { BUG, type Service } from '../shared/service.ts';

interface Order {
  readonly id: string;
  readonly customer_id: string;
  readonly cart_id: number;
  readonly total_cents: number;
}

export const checkout: Service = {
  uses: ['provider'],

  schema: `
    CREATE TABLE orders (
      id uuid PRIMARY KEY DEFAULT gen_random_uuid(),
      customer_id text NOT NULL,
      cart_id integer NOT NULL UNIQUE,
      total_cents integer NOT NULL,
      status text NOT NULL DEFAULT 'pending',
      charge_id text,
      created_at timestamptz NOT NULL DEFAULT now()
    );
    CREATE TABLE payment_attempts (
      id uuid PRIMARY KEY DEFAULT gen_random_uuid(),
      order_id uuid NOT NULL REFERENCES orders,
      started_at timestamptz NOT NULL DEFAULT now()
    )`,

  routes: {
    'POST /customers/:customer/orders': async ({ param, body }) => {
      const [order] = await db.query<Order>(
        `INSERT INTO orders (customer_id, cart_id, total_cents) VALUES ($1, $2, $3)
         ON CONFLICT (cart_id) DO NOTHING RETURNING *`,
        [param('customer'), body.cartId, body.totalCents],
      );
      if (!order) return db.one('SELECT id, status FROM orders WHERE cart_id = $1', [body.cartId]);

      const paid = await bestEffort('payment', () => collectPayment(order));
      const event = { event: 'Order Placed', cartId: order.cart_id };
      void bestEffort('analytics', () => callProvider('POST', '/track', { body: event }));
      return paid ? new Reply(201, paid) : new Reply(202, { id: order.id, status: 'pending' });
    },
  },

  jobs: [reconcilePayments],

  actions: {
    placeOrder: ({ http, key, id }) =>
      http.post(`/customers/${key}/orders`, { cartId: id, totalCents: 2499 }),
  },
};

async function collectPayment(order: Order): Promise<object> {
  const attempt = await db.one<{ id: string }>(
    'INSERT INTO payment_attempts (order_id) VALUES ($1) RETURNING id',
    [order.id],
  );
  const charge = await callProvider('POST', '/charges', {
    body: { customer: order.customer_id, amount: order.total_cents, reference: order.cart_id },
    idempotencyKey: BUG ? attempt.id : order.id,
  });
  return db.one(
    "UPDATE orders SET status = 'paid', charge_id = $2 WHERE id = $1 RETURNING id, status",
    [order.id, charge.id],
  );
}

async function reconcilePayments(): Promise<void> {
  const orders = await db.query<Order>(
    `SELECT * FROM orders WHERE status = 'pending' AND created_at < now() - interval '3 seconds'
     ORDER BY created_at LIMIT 200`,
  );
  for (const order of orders) await bestEffort('payment', () => collectPayment(order));
}
