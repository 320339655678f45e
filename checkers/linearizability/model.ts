/**
 * A model: the behaviour of an object when operations come one at a time. Linearizability is
 * checked against it.
 *
 * A model is purely functional: `step` never changes the state it is given. It converts each
 * operation once, before the search, to a call (`call`); the search then steps over calls only. For
 * an operation that it cannot read it throws a `data` error of one sentence, and the checker adds
 * the entry.
 */
import type { Key } from '../../src/core/history/entry.ts';
import type { Operation } from '../../src/core/history/operation.ts';

/** Returned by `step` if the object could not have given the recorded result in that state. */
export const illegal: unique symbol = Symbol('illegal');

/**
 * A call without `needs` and `forbids` is legal in every state; one without `leaves` does not
 * change the state.
 */
export interface Effect<State> {
  /** The only state in which it is legal. */
  readonly needs?: State;
  /** The only state in which it is illegal. */
  readonly forbids?: State;
  /** The state after it, regardless of the state before. */
  readonly leaves?: State;
}

export interface Model<State = unknown, Call = unknown> {
  readonly name: string;
  /** One sentence for `dsp list`. */
  readonly description: string;
  /** The functions that it supports, for the message about unknown ones. */
  readonly functions: readonly string[];
  readonly initial: State;
  /** The input of `step`: arguments and, for an `ok`, the recorded result. */
  call(operation: Operation): Call;
  /**
   * What a failed operation proves about the state, if refusals count as evidence (a
   * compare-and-set that failed because the value was different). Undefined if it proves nothing,
   * for example if it never reached the object.
   */
  refusal?(operation: Operation): Call | undefined;
  /** Whether the call constrains nothing, and is left out. */
  ignores?(call: Call): boolean;
  /** The state after the call took effect in `state`, or `illegal`. */
  step(state: State, call: Call): State | typeof illegal;
  /** True only for a call that never changes any state; a write may also be such a call. */
  readOnly?(call: Call): boolean;
  /** The states that a call needs and leaves; undefined if these are not single states. */
  effect?(call: Call): Effect<State> | undefined;
  /** Set for a user's own model: an order counts only if its steps agree with the effects. */
  readonly isOwn?: true;
  /**
   * Calls with the same name have the same effect in every state. Without names, all calls are
   * different.
   */
  nameCall?(call: Call): string | undefined;
  /**
   * False only if the call is legal neither in `state` nor in any state that other calls lead to
   * from there without resetting it for the call. A get of "xy" is unreachable from "y", whatever
   * is appended.
   */
  canReach?(state: State, call: Call): boolean;
  /**
   * Whether `canReach` does not account for this call, in `state` or in a later state: it may make
   * the unreachable result of `target` reachable. A put of "x" leads to "xy", not to "y".
   */
  resets?(call: Call, state: State, target: Call): boolean;
  /**
   * False only if `call` is on no path from `state` to the result of `target` that has no call that
   * resets the state: an append of "z" is on no path from "x" to "xy".
   */
  leadsTo?(call: Call, state: State, target: Call): boolean;
  /** Splits the object of a `key` further into independent ones. Undefined does not split it. */
  partition?(operation: Operation): Key | undefined;
  /** Equality of states; SameValueZero if absent, which is correct for numbers and strings. */
  equal?(a: State, b: State): boolean;
  /** Equal states must have equal hashes. Without it, `equal` is called for every known state. */
  hash?(state: State): number;
  /** For display: `read → 3`. */
  describeCall(call: Call, outcome: Operation['outcome']): string;
  describeState(state: State): string;
}
