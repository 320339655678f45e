// A helpdesk that opens tickets and suggests tags for them.
//
// Why it is correct: a ticket and its first message commit together. Suggested tags are optional,
// so they are written under a savepoint and skipped on failure. The chat notification may be lost
// or repeated, and last_seen_at is best effort; agents work from the ticket list.
//
// The bug: the tagging error is swallowed without a savepoint. PostgreSQL then turns COMMIT into a
// rollback without an error, and the customer gets the number of a ticket that does not exist.

import { callProvider } from '../shared/clients.ts';
import { db, type Queryable, transaction } from '../shared/db.ts';
import { bestEffort, withRetries } from '../shared/failures.ts';
import { Reply } from '../shared/http.ts';
import { BUG, type Service } from '../shared/service.ts';

export const helpdesk: Service = {
  uses: ['provider'],

  schema: `
    CREATE TABLE tickets (
      id serial PRIMARY KEY,
      requester_id text NOT NULL,
      subject text NOT NULL,
      created_at timestamptz NOT NULL DEFAULT now()
    );
    CREATE TABLE ticket_messages (
      id serial PRIMARY KEY,
      ticket_id integer NOT NULL REFERENCES tickets,
      body text NOT NULL
    );
    CREATE TABLE suggested_tags (
      ticket_id integer REFERENCES tickets,
      tag text,
      PRIMARY KEY (ticket_id, tag)
    );
    CREATE TABLE user_presence (
      user_id text PRIMARY KEY,
      last_seen_at timestamptz NOT NULL
    )`,

  routes: {
    'POST /users/:user/tickets': async ({ param, body }) => {
      await bestEffort('presence', () => touchPresence(param('user')));
      const ticket = await transaction(async (tx) => {
        const created = await tx.one<{ id: number; subject: string }>(
          'INSERT INTO tickets (requester_id, subject) VALUES ($1, $2) RETURNING id, subject',
          [param('user'), body.subject],
        );
        await tx.query('INSERT INTO ticket_messages (ticket_id, body) VALUES ($1, $2)', [
          created.id,
          body.message,
        ]);
        await suggestTag(tx, created.id, created.subject);
        return created;
      });
      void bestEffort('chat notification', () => notifyAgents(ticket.subject));
      return new Reply(201, ticket);
    },
  },

  actions: {
    openTicket: ({ http, key, id }) =>
      http.post(`/users/${key}/tickets`, {
        subject: `Question about invoice ${id}`,
        message: `Please send me a copy of invoice ${id}.`,
      }),
  },
};

async function touchPresence(userId: string): Promise<void> {
  await db.query(
    `INSERT INTO user_presence (user_id, last_seen_at) VALUES ($1, now())
     ON CONFLICT (user_id) DO UPDATE SET last_seen_at = now()`,
    [userId],
  );
}

async function suggestTag(tx: Queryable, ticketId: number, subject: string): Promise<void> {
  const tag = /invoice|refund/i.test(subject) ? 'billing' : 'general';
  if (!BUG) await tx.query('SAVEPOINT tagging');
  try {
    await tx.query('INSERT INTO suggested_tags (ticket_id, tag) VALUES ($1, $2)', [ticketId, tag]);
  } catch (error) {
    console.warn(`tagging failed: ${String(error)}`);
    if (!BUG) await tx.query('ROLLBACK TO SAVEPOINT tagging');
  }
}

async function notifyAgents(subject: string): Promise<void> {
  const body = { channel: '#support', text: `New ticket: ${subject}` };
  await withRetries(() => callProvider('POST', '/chat.postMessage', { body }));
}
