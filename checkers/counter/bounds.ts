/** The lowest and the highest count that each read of a counter may return. */
import type { Operation } from '../../src/core/history/operation.ts';
import { numberAnswered, unreadable } from '../claims/values.ts';

export interface BoundedRead {
  readonly operation: Operation;
  readonly value: number;
  readonly lower: number;
  readonly upper: number;
  /** How many of the acknowledged adds it must include, counted from the first. */
  readonly required: number;
  /** It shows adds, and fits the bounds that it would have if it could not be stale. */
  readonly isCurrent: boolean;
}

export interface Bounds {
  /** In the order of their completions, like `acknowledged`. */
  readonly reads: readonly BoundedRead[];
  readonly acknowledged: readonly Operation[];
}

/** The sums of a number of adds, positive and negative ones separately. */
interface Sums {
  readonly adds: number;
  readonly up: number;
  readonly down: number;
}

const none: Sums = { adds: 0, up: 0, down: 0 };

/** A read may miss the adds of the last `staleNsMax`, unless it is one of `finalReads`. */
export function boundsOf(
  operations: readonly Operation[],
  staleNsMax: number,
  finalReads: ReadonlySet<Operation>,
): Bounds {
  const reads: BoundedRead[] = [];
  const acknowledged: Operation[] = [];
  const atCall = new Map<Operation, { readonly due: Sums; readonly all: Sums }>();
  let possible = none;
  let all = none;
  let old = none;
  const between = ({ up, down }: Sums) => ({
    lower: up + possible.down,
    upper: possible.up + down,
  });
  for (const { operation, isCall } of eventsOf(operations)) {
    if (operation.f !== 'read') {
      if (isCall) possible = plus(possible, operation);
      else {
        acknowledged.push(operation);
        all = plus(all, operation);
      }
    } else if (isCall) {
      const seenNs = staleNsMax === 0 ? Infinity : operation.callNs - staleNsMax;
      while (old.adds < all.adds && acknowledged[old.adds]!.returnNs <= seenNs)
        old = plus(old, acknowledged[old.adds]!);
      atCall.set(operation, { due: finalReads.has(operation) ? all : old, all });
    } else {
      const before = atCall.get(operation)!;
      atCall.delete(operation);
      const value = numberAnswered(operation);
      const current = between(before.all);
      const showsAdds = before.all.adds > 0 || value !== 0;
      const isCurrent = showsAdds && value >= current.lower && value <= current.upper;
      const { lower, upper } = between(before.due);
      reads.push({ operation, value, lower, upper, required: before.due.adds, isCurrent });
    }
  }
  return { reads, acknowledged };
}

function plus({ adds, up, down }: Sums, operation: Operation): Sums {
  const amount = amountOf(operation);
  const sums = { adds: adds + 1, up: up + Math.max(amount, 0), down: down + Math.min(amount, 0) };
  if (!Number.isSafeInteger(sums.up) || !Number.isSafeInteger(sums.down))
    throw unreadable(operation, operation.input, 'a number that keeps the sum exact');
  return sums;
}

/** An `inc` or `dec` without a number counts as one. */
export function amountOf(operation: Operation): number {
  const { f, input } = operation;
  const amount = input ?? (f === 'add' ? undefined : 1);
  if (!Number.isSafeInteger(amount)) throw unreadable(operation, input, 'a whole number');
  return f === 'dec' ? -(amount as number) : (amount as number);
}

interface Event {
  readonly at: number;
  readonly operation: Operation;
  readonly isCall: boolean;
}

/** Calls of operations that may have happened, and returns of those that did, in history order. */
function eventsOf(operations: readonly Operation[]): Event[] {
  const events: Event[] = [];
  for (const operation of operations) {
    const { f, outcome, invokeIndex, completeIndex } = operation;
    if (outcome === 'fail' || (f === 'read' && outcome === 'info')) continue;
    events.push({ at: invokeIndex, operation, isCall: true });
    if (outcome === 'ok') events.push({ at: completeIndex!, operation, isCall: false });
  }
  return events.toSorted((a, b) => a.at - b.at);
}
