// Store-credit wallets to which support staff grant credit.
//
// Why it is correct: the balance, the ledger entry and the stored response commit together. Each
// attempt locks the idempotency key and checks for a response first, so retrying after any error is
// safe. The audit log records requests, so it is written first and survives a rollback. A key
// without a response is an unfinished request that the client may repeat.
//
// The bug: the key is checked only before the retry loop. If the reply to COMMIT is lost, the retry
// credits the wallet again. So does a duplicate request that overlaps the first.

import { db, type Queryable, transaction } from '../shared/db.ts';
import { withRetries } from '../shared/failures.ts';
import { HttpError } from '../shared/http.ts';
import { BUG, type Service } from '../shared/service.ts';

interface Credit {
  readonly walletId: string;
  readonly amountCents: number;
  readonly caseNumber: number;
}

interface IdempotencyRecord {
  readonly response: object | null;
}

export const wallet: Service = {
  uses: [],

  schema: `
    CREATE TABLE wallets (
      id text PRIMARY KEY,
      balance_cents integer NOT NULL
    );
    CREATE TABLE ledger_entries (
      id serial PRIMARY KEY,
      wallet_id text NOT NULL REFERENCES wallets,
      amount_cents integer NOT NULL,
      case_number integer NOT NULL
    );
    CREATE TABLE idempotency_keys (
      key text PRIMARY KEY,
      response jsonb,
      last_run_at timestamptz NOT NULL DEFAULT now()
    );
    CREATE TABLE audit_log (
      id serial PRIMARY KEY,
      action text NOT NULL,
      details jsonb NOT NULL,
      created_at timestamptz NOT NULL DEFAULT now()
    )`,

  routes: {
    'POST /wallets/:wallet/credits': async ({ param, headers, body }) => {
      const key = headers['idempotency-key'];
      if (typeof key !== 'string') throw new HttpError(400, 'Idempotency-Key is required');
      const credit = {
        walletId: param('wallet'),
        amountCents: Number(body.amountCents),
        caseNumber: Number(body.caseNumber),
      };
      await db.query('INSERT INTO audit_log (action, details) VALUES ($1, $2)', [
        'credit.requested',
        credit,
      ]);
      const { response } = await db.one<IdempotencyRecord>(
        `INSERT INTO idempotency_keys (key) VALUES ($1)
         ON CONFLICT (key) DO UPDATE SET last_run_at = now() RETURNING response`,
        [key],
      );
      return response ?? withRetries(() => transaction((tx) => applyCredit(tx, key, credit)));
    },
  },

  actions: {
    grantCredit: ({ http, key, id }) =>
      http.post(
        `/wallets/${key}/credits`,
        { amountCents: 1500, caseNumber: id },
        { headers: { 'idempotency-key': `credit-${id}` } },
      ),
  },
};

async function applyCredit(tx: Queryable, key: string, credit: Credit): Promise<object> {
  if (!BUG) {
    const stored = await tx.one<IdempotencyRecord>(
      'SELECT response FROM idempotency_keys WHERE key = $1 FOR UPDATE',
      [key],
    );
    if (stored.response) return stored.response;
  }
  const response = await tx.one(
    `INSERT INTO wallets (id, balance_cents) VALUES ($1, $2)
     ON CONFLICT (id) DO UPDATE SET balance_cents = wallets.balance_cents + $2 RETURNING *`,
    [credit.walletId, credit.amountCents],
  );
  await tx.query(
    'INSERT INTO ledger_entries (wallet_id, amount_cents, case_number) VALUES ($1, $2, $3)',
    [credit.walletId, credit.amountCents, credit.caseNumber],
  );
  await tx.query('UPDATE idempotency_keys SET response = $2 WHERE key = $1', [key, response]);
  return response;
}
