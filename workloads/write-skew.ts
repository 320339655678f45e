/**
 * The `write-skew` workload: every transaction reads the same two registers and writes one of them.
 *
 * Two concurrent transactions that write different registers each miss the other's write: write
 * skew, which snapshot isolation allows and serializability does not. `append` and `write-read`
 * detect it too, along with many other anomalies; this workload finds it within seconds.
 */
import type { Workload } from '../src/core/seams/workload.ts';
import { fromFunction } from '../src/core/generator/operations.ts';
import {
  firstKey,
  keysAtATime,
  transaction,
  uniqueValue,
  writesFollowReads,
  type TransactionCalls,
} from './transactions.ts';

export const writeSkew = {
  name: 'write-skew',
  description:
    'transactions that read two registers and write one of them, checked against an isolation level',
  // Shares the client, recovery and checker of the transactional workloads on registers.
  ...writesFollowReads,

  generator: ({ random }) =>
    fromFunction(random, (drawn, n) => {
      // The keys in use begin at `firstKey(n)` and form fixed pairs. Draw one pair.
      const first = firstKey(n) + 2 * drawn.integer(0, keysAtATime / 2 - 1);
      const pair = [`register-${first}`, `register-${first + 1}`] as const;
      return transaction([
        ['r', pair[0], null],
        ['r', pair[1], null],
        ['w', drawn.pick(pair), uniqueValue(n, 0)],
      ]);
    }),
} satisfies Workload<TransactionCalls>;
