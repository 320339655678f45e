// Usage-based billing: accounts report usage, and an invoice collects whatever is unbilled.
//
// Why it is correct: an invoice locks the records that it sums and marks exactly those, so each is
// billed once. A record that arrives meanwhile waits for the next invoice. The dashboard's summary
// is incremented outside any transaction and may drift, but a job recomputes it and billing never
// reads it.
//
// The bug: the invoice marks all unbilled records of the account. One that arrives between the sum
// and the update is marked as billed without being charged.

import { db, transaction } from '../shared/db.ts';
import { bestEffort } from '../shared/failures.ts';
import { BUG, type Service } from '../shared/service.ts';

const UNIT_PRICE_CENTS = 3;

export const metering: Service = {
  uses: [],

  schema: `
    CREATE TABLE invoices (
      id serial PRIMARY KEY,
      account_id text NOT NULL,
      po_number integer NOT NULL,
      total_cents integer NOT NULL
    );
    CREATE TABLE usage_records (
      id serial PRIMARY KEY,
      account_id text NOT NULL,
      external_id integer NOT NULL UNIQUE,
      quantity integer NOT NULL,
      invoice_id integer REFERENCES invoices
    );
    CREATE TABLE usage_summaries (
      account_id text PRIMARY KEY,
      total_quantity bigint NOT NULL
    )`,

  routes: {
    'POST /accounts/:account/usage': async ({ param, body }) => {
      const accountId = param('account');
      const [record] = await db.query<{ quantity: number }>(
        `INSERT INTO usage_records (account_id, external_id, quantity) VALUES ($1, $2, $3)
         ON CONFLICT (external_id) DO NOTHING RETURNING quantity`,
        [accountId, body.externalId, body.quantity],
      );
      if (record) await bestEffort('summary', () => incrementSummary(accountId, record.quantity));
      return { externalId: body.externalId };
    },

    'POST /accounts/:account/invoices': ({ param, body }) =>
      createInvoice(param('account'), Number(body.poNumber)),
  },

  jobs: [refreshSummaries],

  actions: {
    reportUsage: ({ http, key, id }) =>
      http.post(`/accounts/${key}/usage`, { externalId: id, quantity: 40 }),
    createInvoice: ({ http, key, id }) => http.post(`/accounts/${key}/invoices`, { poNumber: id }),
  },
};

async function incrementSummary(accountId: string, quantity: number): Promise<void> {
  await db.query(
    `INSERT INTO usage_summaries (account_id, total_quantity) VALUES ($1, $2)
     ON CONFLICT (account_id) DO UPDATE SET total_quantity = usage_summaries.total_quantity + $2`,
    [accountId, quantity],
  );
}

function createInvoice(accountId: string, poNumber: number): Promise<object> {
  return transaction(async (tx) => {
    const records = await tx.query<{ id: number; quantity: number }>(
      `SELECT id, quantity FROM usage_records WHERE account_id = $1 AND invoice_id IS NULL
       ORDER BY id FOR UPDATE`,
      [accountId],
    );
    const quantity = records.reduce((sum, record) => sum + record.quantity, 0);
    const invoice = await tx.one<{ id: number }>(
      'INSERT INTO invoices (account_id, po_number, total_cents) VALUES ($1, $2, $3) RETURNING *',
      [accountId, poNumber, quantity * UNIT_PRICE_CENTS],
    );
    if (BUG) {
      await tx.query(
        'UPDATE usage_records SET invoice_id = $1 WHERE account_id = $2 AND invoice_id IS NULL',
        [invoice.id, accountId],
      );
    } else {
      await tx.query('UPDATE usage_records SET invoice_id = $1 WHERE id = ANY($2)', [
        invoice.id,
        records.map((record) => record.id),
      ]);
    }
    return invoice;
  });
}

async function refreshSummaries(): Promise<void> {
  await db.query(
    `INSERT INTO usage_summaries (account_id, total_quantity)
     SELECT account_id, sum(quantity) FROM usage_records GROUP BY account_id ORDER BY account_id
     ON CONFLICT (account_id) DO UPDATE SET total_quantity = excluded.total_quantity
     WHERE usage_summaries.total_quantity <> excluded.total_quantity`,
  );
}
