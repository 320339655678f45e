/** Parses transactions with their timestamps for `external-times`. */
import type { Operation } from '../../src/core/history/operation.ts';
import { truncatedJson } from '../claims/shown.ts';
import { unexpectedValueError } from '../claims/values.ts';
import { EntryError } from '../../src/core/history/entry-error.ts';

export interface TimedTransaction {
  readonly operation: Operation;
  /** Undefined if it got no response: it may have happened at any time after it began. */
  readonly time: number | undefined;
  /** The transaction with the latest timestamp among those acknowledged before this one began. */
  readonly after: TimedTransaction | undefined;
  /** The values that it read from other transactions, by key. */
  readonly reads: readonly (readonly [key: string, value: unknown])[];
  readonly writes: ReadonlyMap<string, unknown>;
}

/** All transactions that have happened or may have, in the order in which they began. */
export function transactionsOf(operations: readonly Operation[]): readonly TimedTransaction[] {
  const possible = operations.filter(({ outcome }) => outcome !== 'fail');
  const byInvocation = new Map<Operation, TimedTransaction>();
  const acknowledged = possible
    .filter(({ outcome }) => outcome === 'ok')
    .toSorted((a, b) => a.completeIndex! - b.completeIndex!);
  // Sweep both lists together. `next` is the index of the first in `acknowledged` that had not
  // completed at the current invocation, and `latest` has the highest timestamp among those before
  // it.
  let next = 0;
  let latest: TimedTransaction | undefined;
  return possible.map((operation) => {
    for (; (acknowledged[next]?.completeIndex ?? Infinity) < operation.invokeIndex; next++) {
      const completed = byInvocation.get(acknowledged[next]!)!;
      if (latest === undefined || completed.time! > latest.time!) latest = completed;
    }
    const transaction = Object.assign(contentsOf(operation), { operation, after: latest });
    byInvocation.set(operation, transaction);
    return transaction;
  });
}

type Contents = Pick<TimedTransaction, 'time' | 'reads' | 'writes'>;

function contentsOf(operation: Operation): Contents {
  const { outcome, input, output } = operation;
  if (outcome !== 'ok') return { time: undefined, ...effectsOf(operation, input) };
  const [time, steps] = (Array.isArray(output) ? output : []) as readonly unknown[];
  if (typeof time !== 'number')
    throw unexpectedValueError(operation, output, '[time, steps]', operation.completeIndex);
  return { time, ...effectsOf(operation, steps) };
}

/** Leaves out reads of the transaction's own writes, which say nothing about other transactions. */
function effectsOf(operation: Operation, steps: unknown): Omit<Contents, 'time'> {
  if (!Array.isArray(steps)) throw unexpectedValueError(operation, steps, 'a list of steps');
  const reads: [string, unknown][] = [];
  const writes = new Map<string, unknown>();
  for (const [f, key, value] of steps as readonly (readonly [unknown, string, unknown])[]) {
    if (f === 'w') writes.set(key, value);
    else if (f !== 'r')
      throw new EntryError(
        operation.invokeIndex,
        `unknown step ${truncatedJson(f)}, expected r or w`,
      );
    else if (!writes.has(key)) reads.push([key, value]);
  }
  return { reads, writes };
}
