/**
 * The tables that `search.ts` needs of a short history of a register with few values. They do not
 * depend on a retention (`../relax.ts`), so one timeline serves all weakenings of a problem.
 */
import { noState } from '../effects.ts';
import type { Problem } from '../problem.ts';

export interface Timeline {
  /** By operation: its effect (`../effects.ts`). */
  readonly needs: Int32Array;
  readonly forbids: Int32Array;
  readonly leaves: Int32Array;
  /** By operation: the position of its call among the events. */
  readonly calledAt: Int32Array;
  /** By required operation: a single bit, which no operation that overlaps it has. */
  readonly bitOf: Int32Array;
  /** In the order of the events. */
  readonly returns: readonly Return[];
  /** By value: the operations that leave it, in the order of their calls. */
  readonly writers: readonly (readonly number[])[];
}

export interface Return {
  readonly operation: number;
  /** Its position among the events. */
  readonly event: number;
  /** The required operations in progress just before it; `operation` is the first. */
  readonly open: readonly number[];
}

/** A set of values is the bits of a positive integer. */
export const valuesMax = 30;
/** The search recurses for each operation, and scans all writers of a value. */
const sizeMax = 400;
/** With more operations in progress at once, the pruning of `../jit` pays off. */
const openMax = 12;

/** Undefined if the problem is too large, or not that of a register. */
export function timelineOf({ effects, events, size, required }: Problem): Timeline | undefined {
  if (effects === undefined || effects.anyUndeclared) return undefined;
  if (effects.values > valuesMax || size > sizeMax) return undefined;
  const { needs, forbids, leaves } = effects;
  const calledAt = new Int32Array(size);
  const bitOf = new Int32Array(size);
  const returns: Return[] = [];
  const writers: number[][] = [];
  for (let value = 0; value < effects.values; value++) writers.push([]);
  let open: number[] = [];
  let bitsInUse = 0;
  for (let event = 0; event < events.length; event++) {
    const operation = events[event]!;
    if (operation < 0) {
      returns.push({ operation: ~operation, event, open: withFirst(open, ~operation) });
      open = returns.at(-1)!.open.slice(1);
      bitsInUse &= ~bitOf[~operation]!;
      continue;
    }
    // Only a custom model combines `forbids` with another effect.
    const isPlain = needs[operation] === noState && leaves[operation] === noState;
    if (forbids[operation] !== noState && !isPlain) return undefined;
    calledAt[operation] = event;
    if (leaves[operation] !== noState) writers[leaves[operation]!]!.push(operation);
    if (operation >= required) continue;
    if (open.push(operation) > openMax) return undefined;
    const lowestFreeBit = ~bitsInUse & (bitsInUse + 1);
    bitOf[operation] = lowestFreeBit;
    bitsInUse |= lowestFreeBit;
  }
  return { needs, forbids, leaves, calledAt, bitOf, returns, writers };
}

/** A copy in which `first` has moved to the front. */
function withFirst(operations: readonly number[], first: number): number[] {
  const moved = operations.slice();
  for (let i = operations.indexOf(first); i > 0; i--) moved[i] = moved[i - 1]!;
  moved[0] = first;
  return moved;
}
