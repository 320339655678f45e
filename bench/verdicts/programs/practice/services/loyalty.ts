// A loyalty programme that awards points for the purchase webhooks of a point-of-sale system.
//
// Why it is correct: a webhook is acknowledged once it is in the inbox, where its id is unique.
// Processing is tried at once, and a job picks up what is left. One transaction marks the event and
// updates the locked member, so each event counts exactly once, in any order.
//
// The bug: the member is read without a lock, so concurrent purchases overwrite each other's
// points.

import { db, transaction } from '../shared/db.ts';
import { bestEffort } from '../shared/failures.ts';
import { BUG, type Service } from '../shared/service.ts';

const GOLD_POINTS_MIN = 100;

interface Purchase {
  readonly memberId: string;
  readonly amountCents: number;
}

export const loyalty: Service = {
  uses: [],

  schema: `
    CREATE TABLE webhook_events (
      event_id text PRIMARY KEY,
      payload jsonb NOT NULL,
      delivery_count integer NOT NULL DEFAULT 1,
      received_at timestamptz NOT NULL DEFAULT now(),
      processed_at timestamptz
    );
    CREATE TABLE members (
      id text PRIMARY KEY,
      points integer NOT NULL DEFAULT 0,
      tier text NOT NULL DEFAULT 'basic'
    )`,

  routes: {
    'POST /webhooks/pos': async ({ body }) => {
      await db.query(
        `INSERT INTO webhook_events (event_id, payload) VALUES ($1, $2)
         ON CONFLICT (event_id) DO UPDATE SET delivery_count = webhook_events.delivery_count + 1`,
        [body.id, body.data],
      );
      await bestEffort('event processing', () => processEvent(String(body.id)));
      return { received: true };
    },
  },

  jobs: [processBacklog],

  actions: {
    purchase: ({ http, key, id }) =>
      http.post('/webhooks/pos', {
        id: `evt_${id}`,
        data: { memberId: String(key), receiptNumber: id, amountCents: 1850 },
      }),
  },
};

async function processEvent(eventId: string): Promise<void> {
  await transaction(async (tx) => {
    const [event] = await tx.query<{ payload: Purchase }>(
      `UPDATE webhook_events SET processed_at = now()
       WHERE event_id = $1 AND processed_at IS NULL RETURNING payload`,
      [eventId],
    );
    if (!event) return;

    const { memberId, amountCents } = event.payload;
    await tx.query('INSERT INTO members (id) VALUES ($1) ON CONFLICT DO NOTHING', [memberId]);
    const member = await tx.one<{ points: number }>(
      `SELECT points FROM members WHERE id = $1 ${BUG ? '' : 'FOR UPDATE'}`,
      [memberId],
    );
    const points = member.points + Math.floor(amountCents / 100);
    const tier = points >= GOLD_POINTS_MIN ? 'gold' : 'basic';
    await tx.query('UPDATE members SET points = $2, tier = $3 WHERE id = $1', [
      memberId,
      points,
      tier,
    ]);
  });
}

async function processBacklog(): Promise<void> {
  const events = await db.query<{ event_id: string }>(
    `SELECT event_id FROM webhook_events
     WHERE processed_at IS NULL AND received_at < now() - interval '2 seconds'
     ORDER BY received_at LIMIT 200`,
  );
  for (const event of events) {
    await bestEffort('event processing', () => processEvent(event.event_id));
  }
}
