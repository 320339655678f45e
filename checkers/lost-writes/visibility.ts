/** Decides which writes a read reflects, for registers, counters and lists. */
import { firstWhere } from '../../src/core/data/sorted.ts';
import {
  completedAt,
  hasSucceeded,
  invokedAt,
  type AccessesOfKey,
  type RecordedAccess,
} from './accesses.ts';

export interface WriteVisibility {
  /** Whether the read certainly returned a state from before this acknowledged write. */
  lacks(read: RecordedAccess, write: RecordedAccess): boolean;
  /** The read reflects a write that was invoked at this history index or later; -1 if unknown. */
  newestWriteIn(read: RecordedAccess): number;
}

export const unknownVisibility: WriteVisibility = { lacks: () => false, newestWriteIn: () => -1 };

export function registerVisibility(
  { reads, writes }: AccessesOfKey,
  initial: unknown = null,
): WriteVisibility {
  const firstInvoked = new Map<unknown, number>();
  // By value: the history index after which no write can store it any more.
  const storedBy = new Map<unknown, number>([[initial, -1]]);
  const firstReads = new Map(reads.toReversed().map((read) => [read.value, completedAt(read)]));
  for (const [value, same] of Map.groupBy(writes, (write) => write.value)) {
    const lastCompleted = same.map(completedAt).reduce((a, b) => Math.max(a, b));
    // The only source of a value has taken effect once it is read, even without a response.
    const firstRead = same.length === 1 && value !== initial ? firstReads.get(value) : undefined;
    storedBy.set(value, Math.min(lastCompleted, firstRead ?? Infinity));
    if (value !== initial)
      firstInvoked.set(
        value,
        same.map(invokedAt).reduce((a, b) => Math.min(a, b)),
      );
  }
  return {
    lacks: ({ value }, write) =>
      value !== write.value && (storedBy.get(value) ?? Infinity) < invokedAt(write),
    newestWriteIn: ({ value }) => firstInvoked.get(value) ?? -1,
  };
}

/** A read lacks an add if it is below the sum of all adds that were acknowledged up to that one. */
export function counterVisibility({ writes }: AccessesOfKey): WriteVisibility {
  // With decrements, a low count may be a recent one.
  if (writes.some(({ value }) => Number(value) < 0)) return unknownVisibility;
  const byInvocation = writes.toSorted((a, b) => invokedAt(a) - invokedAt(b));
  const possible = runningSums(byInvocation);
  const certain = runningSums(writes.filter(hasSucceeded));
  return {
    lacks: ({ value }, add) => Number(value) < certain.get(add)!,
    newestWriteIn({ value }) {
      const reaches = (i: number): boolean => possible.get(byInvocation[i]!)! >= Number(value);
      const needed = byInvocation[firstWhere(0, byInvocation.length, reaches)];
      return Number(value) > 0 && needed !== undefined ? invokedAt(needed) : -1;
    },
  };
}

function runningSums(adds: readonly RecordedAccess[]): Map<RecordedAccess, number> {
  let sum = 0;
  return new Map(adds.map((add) => [add, (sum += Number(add.value))]));
}

/** For lists to which each value is appended once. */
export function listVisibility({ writes }: AccessesOfKey): WriteVisibility {
  const invoked = new Map(writes.map((append) => [append.value, invokedAt(append)]));
  return {
    lacks: (read, { value }) => !elementsIn(read).includes(value),
    newestWriteIn: (read) => invoked.get(elementsIn(read).at(-1)) ?? -1,
  };
}

const elementsIn = ({ value }: RecordedAccess): readonly unknown[] =>
  Array.isArray(value) ? value : [];
