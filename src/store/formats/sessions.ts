/**
 * Adds transactions that were recorded by session, without times, to a history. A read of 0 is a
 * read of the initial state (null), unless the history itself writes 0 to that register.
 */
import { type MicroOperation, withoutResults } from './bare-transactions.ts';
import type { HistoryBuilder } from './history-builder.ts';

export interface SessionTransaction {
  readonly process: number;
  readonly type: 'ok' | 'fail';
  readonly line: number;
  readonly mops: MicroOperation[];
}

export function addSessions(
  transactions: readonly SessionTransaction[],
  builder: HistoryBuilder,
): void {
  /** The registers to which a committed transaction writes 0. */
  const zeroed = new Set<unknown>();
  for (const { mops, type } of transactions)
    for (const [f, key, value] of mops)
      if (type === 'ok' && f === 'w' && value === 0) zeroed.add(key);
  builder.setOrder({ order: 'sessions' });
  for (const { process, type, line, mops } of transactions) {
    const value = mops.map((mop): MicroOperation =>
      mop[0] === 'r' && mop[2] === 0 && !zeroed.has(mop[1]) ? ['r', mop[1], null] : mop,
    );
    builder.addRaw({ process, type: 'invoke', value: withoutResults(value) }, line);
    builder.addRaw({ process, type, value }, line);
  }
}
