/**
 * The `long-fork` workload: registers that are written once, and transactions that read the most
 * recently written ones.
 *
 * If one transaction sees the first of two writes and not the second, and another sees the second
 * and not the first, they disagree on their order: a long fork, which parallel snapshot isolation
 * allows and snapshot isolation does not. It happens if replicas apply commits in different orders.
 */
import type { Workload } from '../src/core/seams/workload.ts';
import { fromFunction } from '../src/core/generator/operations.ts';
import {
  keysAtATime,
  transaction,
  uniqueValue,
  writesFollowReads,
  type TransactionCalls,
} from './transactions.ts';

/** One in this many transactions writes a new register. */
const transactionsPerWrite = 4;

export const longFork = {
  name: 'long-fork',
  description: 'registers written once and read together, checked against an isolation level',
  // Shares the client, recovery and checker of the transactional workloads on registers.
  ...writesFollowReads,

  // The n-th transaction writes the next register, or reads the newest few in random order.
  generator: ({ random }) =>
    fromFunction(random, (drawn, n) => {
      const newest = Math.floor(n / transactionsPerWrite);
      if (n % transactionsPerWrite === 0)
        return transaction([['w', `register-${newest}`, uniqueValue(n, 0)]]);
      const latest = Array.from({ length: keysAtATime }, (_, age) => newest - age);
      const written = latest.filter((key) => key >= 0);
      return transaction(drawn.shuffle(written).map((key) => ['r', `register-${key}`, null]));
    }),
} satisfies Workload<TransactionCalls>;
