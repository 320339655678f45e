/**
 * Decides registers whose values are each written once, without a search (Gibbons & Korach 1997).
 *
 * A value's write and its reads must follow each other directly in any order. So the register has a
 * value at least from the first return among these operations to their last call, if that comes
 * later. Two values contradict each other if each has a return before a call of the other, because
 * the register would have both at once.
 *
 * The first contradiction is completed by the return of one operation, such as a stale read. It
 * involves only a few others, however long the history is.
 *
 * A problem is the numbered operations of one object (`problem.ts`). In `events`, an operation's
 * number stands for its call, and `~number` for its return. An operation `needs` the value that it
 * reads and `leaves` the one that it writes. Values are numbered, and `nothing` means none.
 */
import { type CallEffects, noState } from './effects.ts';
import type { Problem } from './problem.ts';

export interface Clash {
  /** The return that no order gets past. */
  readonly event: number;
  /** Operations whose results contradict each other, whatever the others returned. */
  readonly operations: readonly number[];
}

/** Undefined if there is no contradiction, or if the problem is not of this kind. */
export function firstClash(problem: Problem): Clash | undefined {
  const writers = writersOf(problem);
  if (writers === undefined) return undefined;
  const { events } = problem;
  let clashing = clashWithin(problem, writers, events.length - 1);
  if (clashing === undefined) return undefined;
  // Event positions: the prefix up to `possible` has an order, and that up to `impossible` has
  // none.
  let possible = -1;
  let impossible = events.length - 1;
  // Bisect for the first contradiction. It is usually the one just found, which two probes confirm.
  const returns = clashing.map((operation) => events.indexOf(~operation));
  const guesses = [Math.max(...returns), Math.max(...returns) - 1];
  while (impossible - possible > 1) {
    const middle = guesses.shift() ?? (possible + impossible) >> 1;
    if (middle <= possible || middle >= impossible) continue;
    const operations = clashWithin(problem, writers, middle);
    if (operations === undefined) possible = middle;
    else {
      impossible = middle;
      clashing = operations;
    }
  }
  return { event: impossible, operations: clashing };
}

/** By value, the operation that writes it, or `nothing`; undefined for another kind of problem. */
function writersOf({ effects, size }: Problem): Int32Array | undefined {
  if (effects === undefined || effects.anyUndeclared) return undefined;
  const { needs, forbids, leaves, values } = effects;
  const writers = new Int32Array(values).fill(noState);
  for (let operation = 0; operation < size; operation++) {
    const value = leaves[operation]!;
    if (forbids[operation] !== noState) return undefined;
    if (value === noState) continue;
    const isWrittenOnce = value !== initial && writers[value] === noState;
    if (needs[operation] !== noState || !isWrittenOnce) return undefined;
    writers[value] = operation;
  }
  return writers;
}

/** The number of the initial value. */
const initial = 0;

/** The contradicting operations among the events up to `last`; undefined if an order exists. */
function clashWithin(
  { events, effects, size }: Problem,
  writers: Int32Array,
  last: number,
): readonly number[] | undefined {
  const calls = new Int32Array(size).fill(-1);
  /** By value, the operation that returned first, and the one that was called last. */
  const first = new Int32Array(writers.length).fill(noState);
  const latest = new Int32Array(writers.length).fill(noState);
  // By value, the position of its first return. `order` lists the values by that position.
  const returns = new Int32Array(writers.length).fill(-1);
  const order: number[] = [initial];
  for (let position = 0; position <= last; position++) {
    const event = events[position]!;
    if (event >= 0) {
      calls[event] = position;
      continue;
    }
    const operation = ~event;
    const value = valueOf(effects!, operation);
    if (value === noState) continue;
    const writer = writers[value]!;
    // A read of a value whose write has not even been called is wrong by itself.
    if (value !== initial && (writer === noState || calls[writer] === -1)) return [operation];
    if (first[value] === noState && value !== initial) {
      first[value] = operation;
      returns[value] = position;
      latest[value] = writer;
      order.push(value);
    }
    const before = latest[value]!;
    if (before === noState || calls[operation]! > calls[before]!) latest[value] = operation;
  }
  return clashAmong(order, { calls, first, latest, returns, writers });
}

const valueOf = ({ needs, leaves }: CallEffects, operation: number): number =>
  needs[operation] === noState ? leaves[operation]! : needs[operation]!;

/** The arrays of `clashWithin`. `calls` is by operation, and the others are by value. */
interface Zones {
  readonly calls: Int32Array;
  readonly first: Int32Array;
  readonly latest: Int32Array;
  readonly returns: Int32Array;
  readonly writers: Int32Array;
}

/**
 * Looks for two values that contradict each other. `order` has the values by their first return.
 * Each is compared only with `longest`: of the values before it, the one whose last call is the
 * latest. That is enough, because if it contradicted another earlier value but not `longest`, those
 * two would contradict each other.
 */
function clashAmong(order: readonly number[], zones: Zones): readonly number[] | undefined {
  const { calls, first, latest, returns, writers } = zones;
  const lastCall = (value: number): number =>
    latest[value] === noState ? -1 : calls[latest[value]!]!;
  let [longest = initial] = order;
  for (const value of order.slice(1)) {
    if (lastCall(longest) > returns[value]! && lastCall(value) > returns[longest]!) {
      const all = [value, longest].flatMap((each) =>
        [first, latest, writers].map((byValue) => byValue[each]!),
      );
      return [...new Set(all)].filter((operation) => operation !== noState);
    }
    if (lastCall(value) > lastCall(longest)) longest = value;
  }
  return undefined;
}
