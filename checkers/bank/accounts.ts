/**
 * Finds accounts that appear or vanish. An account that a read leaves out counts as empty, so only
 * a transfer can explain that it has money in one read and is missing from another.
 */
import type { Operation } from '../../src/core/history/operation.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { violation } from '../claims/findings.ts';
import { shownList } from '../claims/shown.ts';
import type { Balances } from './balances.ts';

/** For an account, the index of the first transfer that may have changed it. */
type FirstTransfer = (account: string) => number;

/** A transfer without `from` and `to` may have changed any account. */
export function firstTransfers(operations: readonly Operation[]): FirstTransfer {
  const transfers = operations.filter(({ f }) => f === 'transfer');
  const firstByAccount = new Map<string, number>();
  // The index of the first transfer that may have changed any account. A history without transfers
  // may have been filtered down to its reads, so there it is -1: everything may have changed.
  let firstOfAnyAccount = transfers.length === 0 ? -1 : Infinity;
  for (const { input, invokeIndex } of transfers.toReversed()) {
    const { from, to } = (input ?? {}) as { readonly from?: unknown; readonly to?: unknown };
    for (const account of [from, to]) {
      if (typeof account === 'string' || typeof account === 'number')
        firstByAccount.set(String(account), invokeIndex);
      else firstOfAnyAccount = invokeIndex;
    }
  }
  return (account) => Math.min(firstOfAnyAccount, firstByAccount.get(account) ?? Infinity);
}

/**
 * Reports the accounts that have money in only one of `read` and the run's `first` read, although
 * no transfer had touched them when both reads had ended.
 */
export function accountFindings(
  read: Balances,
  first: Balances,
  firstTransfer: FirstTransfer,
): Finding[] {
  const end = Math.max(read.operation.completeIndex!, first.operation.completeIndex!);
  const unexplained = [...fundedOnlyIn(first, read), ...fundedOnlyIn(read, first)].filter(
    (account) => firstTransfer(account) > end,
  );
  if (unexplained.length === 0) return [];
  const summary = `client ${read.operation.process} read different accounts from the first read: ${shownList(unexplained)}`;
  return [violation('wrong-accounts', summary, [read.operation, first.operation])];
}

const fundedOnlyIn = (one: Balances, other: Balances): string[] =>
  [...one.of.keys()].filter((account) => !other.of.has(account) && one.of.get(account) !== 0);
