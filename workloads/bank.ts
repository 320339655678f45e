/**
 * The `bank` workload: money is transferred between accounts, and every read of all accounts has
 * the same total.
 *
 * Detects lost updates and read skew in terms of an application. Accounts start at 0 and may be
 * overdrawn, so there is no setup and the total is always 0. Does not detect transfers between the
 * wrong accounts, or reads of an old state: see `write-read`.
 */
import type { Workload } from '../src/core/seams/workload.ts';
import { fromFunction, inOrder, once } from '../src/core/generator/operations.ts';
import type { Random } from '../src/core/random.ts';
import type { OperationSpec } from '../src/core/seams/generator.ts';
import { claimedLevel, withIsolationLevel, type TransactionCalls } from './transactions.ts';

interface Transfer {
  readonly from: string;
  readonly to: string;
  readonly amount: number;
}

const accounts = Array.from({ length: 6 }, (_, n) => `register-${n}`);
const amountMax = 5;

const read: OperationSpec = { f: 'read', value: null };

function transfer(random: Random): OperationSpec {
  const [from, to] = random.shuffle(accounts) as [string, string];
  return { f: 'transfer', value: { from, to, amount: random.integer(1, amountMax) } };
}

export const bank = {
  name: 'bank',
  description: 'money moved between accounts, whose total must stay the same at the promised level',
  // The option `consistency`, for the promised isolation level, and the call `transact`.
  ...withIsolationLevel,
  // Clients keep no state between operations, so their sessions may be replaced at any time.
  poolsSessions: true,

  generator: ({ random }) =>
    fromFunction(random, (drawn) => (drawn.chance(0.5) ? read : transfer(drawn))),

  // Runs after the faults are healed, to find out when the system works again.
  recovery: ({ random }) => fromFunction(random, transfer),

  // A short probe of whether the system works: each kind of operation once.
  trial: ({ random }) => inOrder([transfer(random), read]),

  finalReads: () => once(read),

  client: (session) => ({
    async read(_, signal) {
      const steps = accounts.map((account) => ['r', account, null] as const);
      const results = await session.transact(steps, signal);
      return Object.fromEntries(results.map(([, account, balance]) => [account, balance ?? 0]));
    },
    async transfer({ value }, signal) {
      const { from, to, amount } = value as Transfer;
      await session.transact(
        [
          ['add', from, -amount],
          ['add', to, amount],
        ],
        signal,
      );
      return value;
    },
  }),

  checks: (options) => [
    { checker: 'bank', options: { total: 0, negativeBalances: true, ...claimedLevel(options) } },
  ],
} satisfies Workload<TransactionCalls>;
