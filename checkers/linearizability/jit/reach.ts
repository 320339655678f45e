/**
 * Detects dead ends of a walk early, using the model's `canReach` and `leadsTo`.
 *
 * Only operations that are pending, or called before an operation returns, can take effect before
 * it. So if its result is unreachable from the current state, and none of them resets the state, no
 * order continues from here. This is checked for the blocked operation, for all waiting readers,
 * and for those that return next, called or not. Example: "x" and "y" are being appended, and a
 * later get returns "yx". The state "x" is already a dead end, before the get is called.
 *
 * An operation that returned before a reader was called must come before that reader. So a pending
 * operation that is on no path from this state to the reader's result is too late. Example: "z" is
 * being appended, and the next get returns "xy": the append must come before the put of "x".
 * Detecting that only at the append's return would double the search for every operation in
 * between.
 *
 * The walk (`walk.ts`) is the state of the search, and the blocked operation is the one at whose
 * return it is stuck. An operation "resets" the state for a target if it can make the target's
 * result reachable again, as a put does after wrong appends. An operation is "lost" if it can
 * never return. In `events`, an operation's number stands for its call, and `~number` for its
 * return.
 */
import { has } from '../operation-set.ts';
import type { Problem } from '../problem.ts';
import type { CompiledModel } from './rules.ts';
import type { JitWalk } from './walk.ts';

export interface Reach {
  /** Whether the blocked operation, or a waiting reader, can never return. */
  isAnyWaitingLost(): boolean;
  /** Whether one of the readers that return next can never return. */
  isAnyReaderLost(count: number): boolean;
  /** A pending operation that should have taken effect before some reader; -1 for none. */
  belated(): number;
}

/** `returnOf` has the position of each return. */
export function reachabilityOf(
  problem: Problem,
  rules: CompiledModel,
  walk: JitWalk,
  returnOf: Int32Array,
): Reach {
  const { events, required, model } = problem;
  const { pending } = walk;
  const { readers, firstAt } = readersByReturn(problem);
  const readerAfter = readersAfter(problem);
  /** By operation: the operation that last reset the state for it; a cache. */
  const resetBy = new Int32Array(problem.size).fill(-1);

  // Whether the operation has taken effect. Optional ones are numbered from `required` up.
  const isSpent = (operation: number): boolean =>
    operation < required ? has(walk.required, operation) : has(walk.spent, operation - required);

  /** An operation in this list of pending ones that resets the state for `target`, or -1. */
  function resetsIn(ring: number, target: number): number {
    for (let each = pending.next[ring]!; each !== ring; each = pending.next[each]!)
      if (rules.resets(walk.state(), each, target)) return each;
    return -1;
  }

  /** The same among the operations that are yet to be called before the event `end`. */
  function resetsBefore(end: number, target: number): number {
    for (let position = walk.position(); position < end; position++)
      if (events[position]! >= 0 && rules.resets(walk.state(), events[position]!, target))
        return events[position]!;
    return -1;
  }

  function canBeReset(target: number): boolean {
    const known = resetBy[target]!;
    if (known >= 0 && !isSpent(known) && rules.resets(walk.state(), known, target)) return true;
    let resetter = resetsIn(pending.changers, target);
    if (resetter < 0) resetter = resetsIn(pending.optionals, target);
    if (resetter < 0) resetter = resetsBefore(returnOf[target]!, target);
    resetBy[target] = resetter;
    return resetter >= 0;
  }

  const isLost = (operation: number): boolean =>
    !rules.canReach(walk.state(), operation) && !canBeReset(operation);

  return {
    isAnyWaitingLost() {
      if (isLost(~events[walk.position()]!)) return true;
      const { next, readers: waiting } = pending;
      for (let each = next[waiting]!; each !== waiting; each = next[each]!)
        if (isLost(each)) return true;
      return false;
    },
    isAnyReaderLost(count) {
      let remaining = count;
      for (let next = firstAt[walk.position()]!; next < readers.length && remaining > 0; next++) {
        const reader = readers[next]!;
        if (has(walk.required, reader)) continue;
        if (isLost(reader)) return true;
        remaining--;
      }
      return false;
    },
    belated() {
      if (model.leadsTo === undefined) return -1;
      const { next, changers } = pending;
      for (let each = next[changers]!; each !== changers; each = next[each]!) {
        const reader = readerAfter[each]!;
        if (reader >= 0 && !rules.leadsTo(walk.state(), each, reader) && !canBeReset(reader))
          return each;
      }
      return -1;
    },
  };
}

/** Required reads in the order of their returns, and for each event the next of them. */
function readersByReturn({ events, readOnly }: Problem) {
  const readers: number[] = [];
  const firstAt = new Int32Array(events.length);
  for (let position = 0; position < events.length; position++) {
    firstAt[position] = readers.length;
    const operation = ~events[position]!;
    if (operation >= 0 && readOnly[operation] === 1) readers.push(operation);
  }
  return { readers, firstAt };
}

/** By required operation, the first required read that begins after its return; -1 for none. */
function readersAfter({ events, readOnly, size, required }: Problem): Int32Array {
  const after = new Int32Array(size).fill(-1);
  let next = -1;
  for (let position = events.length - 1; position >= 0; position--) {
    const event = events[position]!;
    if (event < 0) after[~event] = next;
    else if (event < required && readOnly[event] === 1) next = event;
  }
  return after;
}
