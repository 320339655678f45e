/**
 * The state of the just-in-time search (`jit.ts`): the operations that have taken effect, in order,
 * and the next return.
 *
 * The walk moves over the events of a problem. Calls are added to the pending operations. A return
 * may be passed only if its operation has taken effect; otherwise the walk is stuck there, and the
 * search must choose. Read-only operations are never chosen: each takes effect as soon as it is
 * legal, because that changes nothing.
 *
 * All steps are on one trail, so that they can be undone in reverse order: the number of an
 * operation that took effect, or the complement (`~`) of the position of a passed return.
 *
 * Required operations must take effect, and have the numbers below `required`. Optional ones have
 * an unknown outcome, and may take effect or not. In `events`, an operation's number stands for
 * its call, and `~number` for its return. `pending` keeps the operations that were called and have
 * not taken effect, in three circular lists.
 */
import { addToSet, has, operationSet, type OperationSet, removeFromSet } from '../operation-set.ts';
import type { Problem } from '../problem.ts';
import { type Pending, pendingRings } from './pending.ts';
import type { CompiledModel } from './rules.ts';
import { type ValueCounts, valueCountsOf } from './values.ts';

export interface JitWalk {
  readonly pending: Pending;
  /** Counts of who still needs and writes each value; only for models with declared effects. */
  readonly values: ValueCounts | undefined;
  /** The required operations (those that returned `ok`) that have taken effect. */
  readonly required: OperationSet;
  /** The optional operations (those of unknown outcome) that have taken effect. */
  readonly spent: OperationSet;
  state(): number;
  /** The position of the return at which the walk is stuck. */
  position(): number;
  /** How many required operations have not taken effect; at 0 the order is complete. */
  left(): number;
  /** The length of the trail. */
  mark(): number;
  undoTo(mark: number): void;
  /**
   * Applies legal read-only operations and passes returns until stuck, or until all operations are
   * placed.
   */
  settle(): void;
  /** Applies an operation; false if it is illegal or leads to a dead end. */
  tryTake(operation: number): boolean;
  /** The operations that have taken effect, in order. */
  order(): Int32Array;
}

/** A walk before the first event. */
export function jitWalkOf(problem: Problem, rules: CompiledModel): JitWalk {
  const { events, size, required: requiredCount, readOnly, twin } = problem;
  const pending = pendingRings(size);
  const values = rules.effects && valueCountsOf(problem, rules.effects);
  const required = operationSet(requiredCount);
  const spent = operationSet(size - requiredCount);
  // Twins are optional operations with the same effect. Only the first unspent one is pending.
  // Without optional operations `twin` is all -1, and serves as its own inverse.
  const nextTwin = requiredCount === size ? twin : nextTwins(twin);
  const called = new Uint8Array(size);
  const trail = new Int32Array(size + requiredCount);
  /** The state before each operation of the trail. */
  const before = new Int32Array(size + requiredCount);
  let depth = 0;
  let state = 0;
  let requiredLeft = requiredCount;
  let position = 0;

  function take(operation: number, after: number): void {
    trail[depth] = operation;
    before[depth++] = state;
    state = after;
    pending.takeOut(operation);
    values?.taken(operation);
    if (operation < requiredCount) {
      addToSet(required, operation);
      requiredLeft--;
      return;
    }
    addToSet(spent, operation - requiredCount);
    const other = nextTwin[operation]!;
    if (other >= 0 && called[other] === 1) pending.append(pending.optionals, other);
  }

  function untake(operation: number): void {
    state = before[depth]!;
    values?.putBack(operation);
    if (operation < requiredCount) {
      removeFromSet(required, operation);
      requiredLeft++;
    } else {
      removeFromSet(spent, operation - requiredCount);
      const other = nextTwin[operation]!;
      if (other >= 0 && called[other] === 1) pending.takeOut(other);
    }
    pending.putBack(operation);
  }

  /**
   * Twins (optional operations with the same effect) are spent in order, so one waits for the
   * previous one.
   */
  const waits = (operation: number): boolean =>
    twin[operation]! >= 0 && !has(spent, twin[operation]! - requiredCount);

  /** Makes the calls up to the next return pending. Returns whether one of them was read-only. */
  function enterCalls(): boolean {
    let anyReader = false;
    for (; position < events.length && events[position]! >= 0; position++) {
      const operation = events[position]!;
      called[operation] = 1;
      if (operation >= requiredCount) {
        if (!waits(operation)) pending.append(pending.optionals, operation);
      } else if (readOnly[operation] === 1) {
        pending.append(pending.readers, operation);
        anyReader = true;
      } else {
        pending.append(pending.changers, operation);
      }
    }
    return anyReader;
  }

  /** Moves back to a return that was passed, and undoes the calls after it. */
  function unpass(passed: number): void {
    while (position > passed + 1) {
      const operation = events[--position]!;
      if (operation < requiredCount || !waits(operation)) pending.takeOut(operation);
      called[operation] = 0;
    }
    position = passed;
  }

  function takeLegalReads(): void {
    const { next, readers } = pending;
    for (let operation = next[readers]!; operation !== readers; operation = next[operation]!)
      if (rules.step(state, operation) >= 0) take(operation, state);
  }

  /** Nothing is passed once the order is complete. */
  const isPassable = (): boolean => requiredLeft > 0 && has(required, ~events[position]!);

  /**
   * Before an unconditional write, applies the pending writes whose values nothing needs. That
   * write hides them at once, so this saves a choice later.
   */
  function absorbIdleWrites(operation: number): void {
    const { next, changers } = pending;
    for (let other = next[changers]!; other !== changers; other = next[other]!)
      if (other !== operation && values!.isIdleWrite(other)) take(other, values!.leaves[other]!);
  }

  enterCalls();
  return {
    pending,
    values,
    required,
    spent,
    state: () => state,
    position: () => position,
    left: () => requiredLeft,
    mark: () => depth,
    undoTo(mark) {
      while (depth > mark) {
        const entry = trail[--depth]!;
        if (entry < 0) unpass(~entry);
        else untake(entry);
      }
    },
    settle() {
      takeLegalReads();
      while (isPassable()) {
        trail[depth++] = ~position++;
        if (enterCalls()) takeLegalReads();
      }
    },
    tryTake(operation) {
      const after = rules.step(state, operation);
      if (after < 0) return false;
      if (values !== undefined) {
        // A dead end: it would overwrite a value that is still needed and never written again.
        if (after !== state && values.strands(state, operation)) return false;
        if (values.needs[operation]! < 0) absorbIdleWrites(operation);
      }
      take(operation, after);
      return true;
    },
    order: () => operationsOn(trail, depth),
  };
}

function operationsOn(trail: Int32Array, depth: number): Int32Array {
  const order = new Int32Array(depth);
  let length = 0;
  for (let i = 0; i < depth; i++) if (trail[i]! >= 0) order[length++] = trail[i]!;
  return order.subarray(0, length);
}

/** For each optional operation, the next one with the same effect; -1 for none. */
function nextTwins(twin: Int32Array): Int32Array {
  const next = new Int32Array(twin.length).fill(-1);
  for (let number = 0; number < twin.length; number++)
    if (twin[number]! >= 0) next[twin[number]!] = number;
  return next;
}
