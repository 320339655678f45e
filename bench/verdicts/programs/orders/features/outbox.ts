/**
 * An outbox delivers at least once, and the receiver drops the repeats of an `eventId`. With the
 * bug, each attempt has a new one.
 */
import { randomUUID } from 'node:crypto';
import { hasBug } from '../../service-kit/bugs.ts';
import { logError } from '../../service-kit/http.ts';
import { type Query, transaction } from '../../service-kit/postgres.ts';
import { callPartner } from '../call-partner.ts';
import { every } from '../every.ts';
import { insertOrder, serveOrders } from '../orders.ts';

async function deliver(sql: Query): Promise<void> {
  const claim = 'SELECT id, ref FROM outbox WHERE sent_at IS NULL LIMIT 50 FOR UPDATE SKIP LOCKED';
  for (const { id, ref } of await sql<{ id: string; ref: string }>(claim)) {
    const eventId = hasBug('new-event-id') ? randomUUID() : id;
    await callPartner('/receipts', { eventId, ref }).then(
      () => sql('UPDATE outbox SET sent_at = now() WHERE id = $1', id),
      logError,
    );
  }
}

every(200, () => transaction(deliver));
serveOrders((order) =>
  transaction(async (sql) => {
    if (await insertOrder(sql, order)) await sql('INSERT INTO outbox (ref) VALUES ($1)', order.ref);
  }),
);
