// A shipping service that hands shipments to a warehouse partner by webhook.
//
// Why it is correct: a shipment and its outbox event commit together, and a relay delivers each
// event at least once. By contract, the partner deduplicates on the event id in the body and needs
// no ordering. The delivery estimate is optional, and stays NULL if the carrier's lookup fails.
//
// The bug: the event is written after the commit. A failure or kill in between leaves a shipment
// that the warehouse never hears of, and repeating the request only returns that shipment.

import { callProvider } from '../shared/clients.ts';
import { db, type Queryable, transaction } from '../shared/db.ts';
import { bestEffort } from '../shared/failures.ts';
import { Reply } from '../shared/http.ts';
import { BUG, type Service } from '../shared/service.ts';

export const shipping: Service = {
  uses: ['provider'],

  schema: `
    CREATE TABLE shipments (
      id serial PRIMARY KEY,
      warehouse_id text NOT NULL,
      order_number integer NOT NULL UNIQUE,
      delivery_estimate_id text
    );
    CREATE TABLE outbox (
      id uuid PRIMARY KEY DEFAULT gen_random_uuid(),
      type text NOT NULL,
      payload jsonb NOT NULL,
      created_at timestamptz NOT NULL DEFAULT now(),
      published_at timestamptz
    )`,

  routes: {
    'POST /warehouses/:warehouse/shipments': async ({ param, body }) => {
      const estimate = await bestEffort('delivery estimate', () =>
        callProvider('POST', '/estimates', { body: { origin: param('warehouse') } }),
      );
      const shipment = await transaction(async (tx) => {
        const [created] = await tx.query(
          `INSERT INTO shipments (warehouse_id, order_number, delivery_estimate_id)
           VALUES ($1, $2, $3) ON CONFLICT (order_number) DO NOTHING RETURNING *`,
          [param('warehouse'), body.orderNumber, estimate?.id],
        );
        if (created && !BUG) await publish(tx, 'shipment.created', created);
        return created;
      });
      if (!shipment) {
        return db.one('SELECT * FROM shipments WHERE order_number = $1', [body.orderNumber]);
      }
      if (BUG) await publish(db, 'shipment.created', shipment);
      return new Reply(201, shipment);
    },
  },

  jobs: [relayOutbox],

  actions: {
    ship: ({ http, key, id }) => http.post(`/warehouses/${key}/shipments`, { orderNumber: id }),
  },
};

async function publish(connection: Queryable, type: string, payload: object): Promise<void> {
  await connection.query('INSERT INTO outbox (type, payload) VALUES ($1, $2)', [type, payload]);
}

async function relayOutbox(): Promise<void> {
  const events = await db.query<{ event_id: string }>(
    `SELECT id AS event_id, type, payload FROM outbox WHERE published_at IS NULL
     ORDER BY created_at LIMIT 200`,
  );
  for (const event of events) {
    await bestEffort('webhook delivery', async () => {
      await callProvider('POST', '/webhooks', { body: event });
      await db.query('UPDATE outbox SET published_at = now() WHERE id = $1', [event.event_id]);
    });
  }
}
