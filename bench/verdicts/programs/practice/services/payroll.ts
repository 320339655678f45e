// A payroll service that pays expense reimbursements through a job queue.
//
// Why it is correct: a reimbursement and its job commit together. Jobs are leased, and run again if
// they fail or the lease expires. The bank deduplicates by idempotency key, so overlapping runs pay
// once. The remittance mail is sent at least once, and a duplicate is harmless.
//
// The bug: expired leases are never reclaimed. If the worker is killed or loses the reply to its
// claim, the job stays locked forever and the employee is not paid.

import { callProvider, sendMail } from '../shared/clients.ts';
import { db, transaction } from '../shared/db.ts';
import { bestEffort } from '../shared/failures.ts';
import { Reply } from '../shared/http.ts';
import { BUG, type Service } from '../shared/service.ts';

interface Job {
  readonly id: number;
  readonly reimbursement_id: string;
  readonly attempts: number;
}

interface Reimbursement {
  readonly employee_id: string;
  readonly claim_number: number;
  readonly amount_cents: number;
}

export const payroll: Service = {
  uses: ['provider', 'mail'],

  schema: `
    CREATE TABLE reimbursements (
      id uuid PRIMARY KEY DEFAULT gen_random_uuid(),
      employee_id text NOT NULL,
      claim_number integer NOT NULL UNIQUE,
      amount_cents integer NOT NULL,
      status text NOT NULL DEFAULT 'approved',
      payout_id text
    );
    CREATE TABLE jobs (
      id serial PRIMARY KEY,
      reimbursement_id uuid NOT NULL REFERENCES reimbursements,
      attempts integer NOT NULL DEFAULT 0,
      run_at timestamptz NOT NULL DEFAULT now(),
      locked_at timestamptz,
      last_error text
    )`,

  routes: {
    'POST /employees/:employee/reimbursements': async ({ param, body }) => {
      await transaction(async (tx) => {
        const [created] = await tx.query<{ id: string }>(
          `INSERT INTO reimbursements (employee_id, claim_number, amount_cents) VALUES ($1, $2, $3)
           ON CONFLICT (claim_number) DO NOTHING RETURNING id`,
          [param('employee'), body.claimNumber, body.amountCents],
        );
        if (!created) return;
        await tx.query('INSERT INTO jobs (reimbursement_id) VALUES ($1)', [created.id]);
      });
      return new Reply(202, { claimNumber: body.claimNumber });
    },
  },

  jobs: [drainQueue],

  actions: {
    reimburse: ({ http, key, id }) =>
      http.post(`/employees/${key}/reimbursements`, { claimNumber: id, amountCents: 7300 }),
  },
};

async function drainQueue(): Promise<void> {
  for (;;) {
    const jobs = await claimJobs();
    if (jobs.length === 0) return;
    await Promise.all(jobs.map((job) => bestEffort('job', () => runJob(job))));
  }
}

function claimJobs(): Promise<Job[]> {
  const orExpired = BUG ? '' : "OR locked_at < now() - interval '5 seconds'";
  return db.query<Job>(
    `UPDATE jobs SET locked_at = now(), attempts = attempts + 1
     WHERE id IN (
       SELECT id FROM jobs WHERE run_at <= now() AND (locked_at IS NULL ${orExpired})
       ORDER BY run_at LIMIT 20 FOR UPDATE SKIP LOCKED
     )
     RETURNING id, reimbursement_id, attempts`,
  );
}

async function runJob(job: Job): Promise<void> {
  try {
    await pay(job.reimbursement_id);
    await db.query('DELETE FROM jobs WHERE id = $1', [job.id]);
  } catch (error) {
    // Comparing attempts keeps a slow worker from releasing its successor's lease.
    await db.query(
      `UPDATE jobs SET locked_at = NULL, run_at = now() + interval '1 second', last_error = $3
       WHERE id = $1 AND attempts = $2`,
      [job.id, job.attempts, String(error)],
    );
  }
}

async function pay(id: string): Promise<void> {
  const claim = await db.one<Reimbursement>('SELECT * FROM reimbursements WHERE id = $1', [id]);
  const payout = await callProvider('POST', '/payouts', {
    body: { payee: claim.employee_id, amount: claim.amount_cents, reference: claim.claim_number },
    idempotencyKey: id,
  });
  await db.query("UPDATE reimbursements SET status = 'paid', payout_id = $2 WHERE id = $1", [
    id,
    payout.id,
  ]);
  await sendMail(
    `employee-${claim.employee_id}@example.com`,
    `Claim ${claim.claim_number} was paid`,
    'The money is on its way to your bank account.',
  );
}
