/**
 * Computes the lowest and highest count that each read of a counter may return.
 *
 * It sweeps calls and returns in history order. A read must include the adds that were acknowledged
 * before it began, and may include any add that began before it ended.
 */
import type { Operation } from '../../src/core/history/operation.ts';
import { integerOutput, unexpectedValueError } from '../claims/values.ts';

export interface BoundedRead {
  readonly operation: Operation;
  readonly value: number;
  readonly lower: number;
  readonly upper: number;
  /** How many of the acknowledged adds it must include, counted from the first. */
  readonly required: number;
  /**
   * Whether the read is up to date: it is within the bounds that would apply if no staleness were
   * allowed. A read of 0 before any acknowledged add does not count.
   */
  readonly isCurrent: boolean;
}

export interface Bounds {
  /** In the order of their completions, like `acknowledged`. */
  readonly reads: readonly BoundedRead[];
  readonly acknowledged: readonly Operation[];
}

/** The sums of a number of adds, positive and negative ones separately. */
interface Sums {
  /** How many adds were summed. */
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
  // For each open read, the sums at its call: of the adds that it must include (`due`), and of all
  // acknowledged ones.
  const atCall = new Map<Operation, { readonly due: Sums; readonly all: Sums }>();
  // Running sums: of the adds that have begun, of those acknowledged, and of those acknowledged so
  // long ago that even a stale read must include them.
  let possible = none;
  let acknowledgedSums = none;
  let settledSums = none;
  // The lowest count has only the required increments, and every possible decrement. The highest
  // has it the other way round.
  const boundsRequiring = ({ up, down }: Sums) => ({
    lower: up + possible.down,
    upper: possible.up + down,
  });
  for (const { operation, isCall } of eventsOf(operations)) {
    if (operation.f !== 'read') {
      if (isCall) possible = plus(possible, operation);
      else {
        acknowledged.push(operation);
        acknowledgedSums = plus(acknowledgedSums, operation);
      }
    } else if (isCall) {
      // A read begins: settle the adds that were acknowledged by the cutoff.
      const cutoffNs = staleNsMax === 0 ? Infinity : operation.callNs - staleNsMax;
      while (
        settledSums.adds < acknowledgedSums.adds &&
        acknowledged[settledSums.adds]!.returnNs <= cutoffNs
      )
        settledSums = plus(settledSums, acknowledged[settledSums.adds]!);
      atCall.set(operation, {
        due: finalReads.has(operation) ? acknowledgedSums : settledSums,
        all: acknowledgedSums,
      });
    } else {
      // A read returns: only now are all adds known that it may include.
      const sumsAtCall = atCall.get(operation)!;
      atCall.delete(operation);
      const value = integerOutput(operation);
      const current = boundsRequiring(sumsAtCall.all);
      const showsAdds = sumsAtCall.all.adds > 0 || value !== 0;
      const isCurrent = showsAdds && value >= current.lower && value <= current.upper;
      const { lower, upper } = boundsRequiring(sumsAtCall.due);
      reads.push({ operation, value, lower, upper, required: sumsAtCall.due.adds, isCurrent });
    }
  }
  return { reads, acknowledged };
}

function plus({ adds, up, down }: Sums, operation: Operation): Sums {
  const amount = amountOf(operation);
  const sums = { adds: adds + 1, up: up + Math.max(amount, 0), down: down + Math.min(amount, 0) };
  if (!Number.isSafeInteger(sums.up) || !Number.isSafeInteger(sums.down))
    throw unexpectedValueError(operation, operation.input, 'a number that keeps the sum exact');
  return sums;
}

/** An `inc` or `dec` without a number counts as one. */
export function amountOf(operation: Operation): number {
  const { f, input } = operation;
  const amount = input ?? (f === 'add' ? undefined : 1);
  if (!Number.isSafeInteger(amount)) throw unexpectedValueError(operation, input, 'a whole number');
  return f === 'dec' ? -(amount as number) : (amount as number);
}

interface Event {
  /** The index in the history. */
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
