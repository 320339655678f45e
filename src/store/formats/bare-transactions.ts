/**
 * Handles files of transactions without invocations, as in Elle's README. Each transaction gets a
 * separate client and overlaps all others, so that the order of the file implies nothing.
 */
import type { HistoryInProgress } from './in-progress.ts';
import type { HeldCompletion } from './uninvoked.ts';

/** One step of a transaction ("mop"), such as `['r', key, value]`. */
export type MicroOperation = readonly [f: string, key: unknown, value?: unknown];

/** `HeldCompletion` is a completion that was held back because the file has shown no invocation. */
export const isBareTransaction = ({ fields: { f, value } }: HeldCompletion): boolean =>
  isTransaction(value) && (value.length > 0 || f === 'txn');

/** Adds invocations for all transactions first, and then all completions. */
export function addBareTransactions(
  held: readonly HeldCompletion[],
  { add }: HistoryInProgress,
): void {
  for (const [process, { fields, line }] of held.entries()) {
    const value = withoutResults(fields.value as MicroOperation[]);
    add({ process, type: 'invoke', f: fields.f, value }, line);
  }
  for (const [process, { fields, line }] of held.entries()) add({ ...fields, process }, line);
}

export const isTransaction = (value: unknown): value is readonly MicroOperation[] =>
  Array.isArray(value) && value.every((mop) => Array.isArray(mop) && microFunctions.has(mop[0]));

const microFunctions = new Set<unknown>(['r', 'w', 'append']);

export const withoutResults = (mops: readonly MicroOperation[]): MicroOperation[] =>
  mops.map((mop) => (mop[0] === 'r' ? ['r', mop[1], null] : mop));
