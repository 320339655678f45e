/**
 * Parses the result of a read of all accounts: a map from account to balance, a list of pairs, or a
 * list in the accounts' order. A balance of null means that the account was left out.
 */
import type { Operation } from '../../src/core/history/operation.ts';
import { unexpectedValueError } from '../claims/values.ts';

export interface Balances {
  readonly operation: Operation;
  /** The balance of each account. */
  readonly of: ReadonlyMap<string, number>;
  readonly total: number;
}

/** Throws a `data` error for a result of any other shape, or a total too large to be exact. */
export function balancesIn(reads: readonly Operation[]): Balances[] {
  // Null is a read that found no account, unless the client never recorded any result.
  if (reads.length > 0 && reads.every(({ output }) => (output ?? null) === null))
    throw unreadableBalances(reads[0]!);
  return reads.map(balancesOf);
}

function balancesOf(operation: Operation): Balances {
  const output = operation.output ?? {};
  if (typeof output !== 'object') throw unreadableBalances(operation);
  const isListOfPairs = Array.isArray(output) && output.length > 0 && output.every(isPair);
  const pairs: readonly (readonly [unknown, unknown])[] = isListOfPairs
    ? (output as [unknown, unknown][])
    : Object.entries(output);
  const of = new Map<string, number>();
  let total = 0;
  const present = pairs.filter(([, balance]) => balance !== null);
  for (const [account, balance] of present) {
    if (!Number.isSafeInteger(balance)) throw unreadableBalances(operation);
    of.set(String(account), balance as number);
    total += balance as number;
    if (!Number.isSafeInteger(total)) throw unreadableBalances(operation);
  }
  // An account was listed twice.
  if (of.size < present.length) throw unreadableBalances(operation);
  return { operation, of, total };
}

const isPair = (item: unknown): boolean => Array.isArray(item) && item.length === 2;

const unreadableBalances = (operation: Operation): Error =>
  unexpectedValueError(
    operation,
    operation.output,
    'a whole number for each account',
    operation.completeIndex,
  );
