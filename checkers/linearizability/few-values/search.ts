/**
 * Searches the weakenings (`../relax.ts`) of a short history of a register with few values, such as
 * Jepsen's tests record. It serves only to explain a violation, and never decides a verdict.
 *
 * Shrinking makes dozens of searches, in which most writes are optional because their results are
 * ignored. An engine would need a new problem for each, and would try every subset of those writes
 * before it gives up. This search reads the retention directly, and avoids the subsets in two ways:
 *
 *   On demand. Optional operations can always be postponed, so they are spent only directly before
 *   a kept one that needs them: a chain of compare-and-sets, which a write may begin.
 *
 *   Blame. A failure names the values whose optional writers it ran short of. It holds for every
 *   order that has spent the same writers of those values, whatever else it has spent. So a chain
 *   that wrote no blamed value is not replaced by another, and a recorded failure matches widely.
 *
 * Example: reads of 1, 2 and 3 follow each other. Many optional operations lead to 1 and to 2, and
 * none to 3. The last read fails and blames only 3, so no other way to 1 or 2 is tried.
 */
import { noState } from '../effects.ts';
import type { SearchOutcome } from '../engine.ts';
import { forgotten, kept, type Retention } from '../relax.ts';
import { type Timeline, valuesMax } from './timeline.ts';

/**
 * The outcome has the operation numbers and events of the timeline's problem. Its `furthestEvent`
 * is exact: the first return that no order gets past.
 */
export function searchTimeline(
  timeline: Timeline,
  retention: Retention,
  stepsMax: number,
): SearchOutcome {
  const search: Search = {
    timeline,
    retention: retention.slice(),
    spent: [],
    failures: new Map(),
    reversedOrder: [],
    furthest: 0,
    stepsLeft: stepsMax,
  };
  const result = extend(search, 0, 0, 0);
  const steps = stepsMax - search.stepsLeft;
  if (result === complete)
    return {
      kind: 'linearizable',
      order: new Int32Array(search.reversedOrder.toReversed()),
      steps,
    };
  if (result === outOfSteps) return { kind: 'exhausted', by: 'steps', linearized: 0, steps };
  const furthestEvent = timeline.returns[search.furthest]!.event;
  return { kind: 'not-linearizable', furthestEvent, steps };
}

interface Search {
  readonly timeline: Timeline;
  /** A copy, in which optional operations are marked while they are spent. */
  readonly retention: Retention;
  /** The optional operations in the current order. Each chain is listed from its end. */
  readonly spent: number[];
  /** By configuration: the next return, the open operations that took effect, and the value. */
  readonly failures: Map<number, Failure>;
  /** Filled while the recursion unwinds from a complete order. */
  readonly reversedOrder: number[];
  /** The highest index of a return at which the search was stuck. */
  furthest: number;
  stepsLeft: number;
}

/** A configuration has no complete order without the operations `spent`. */
interface Failure {
  readonly blame: number;
  readonly spent: readonly number[];
  /** An earlier failure of the same configuration. */
  readonly previous: Failure | undefined;
}

/** A kept operation that is to take effect as soon as optional ones have made it legal. */
interface Move {
  readonly operation: number;
  /** The configuration before it, as in `extend`. */
  readonly next: number;
  readonly taken: number;
  readonly before: number;
  /** The value after it. */
  readonly after: number;
  /** The length of `spent` before its chain. */
  readonly chainStart: number;
}

/** A negative result ends the search. Any other is a failure, with a bit for each blamed value. */
type Result = number;
const complete = -1;
const outOfSteps = -2;

const allValues = 2 ** valuesMax - 1;
/** Marks a spent operation in the retention. */
const isSpent = kept + 1;

/**
 * Completes the order from the return with the index `from`. `takenBefore` has the bits of the open
 * operations that took effect, and `value` is that of the register.
 */
function extend(search: Search, from: number, takenBefore: number, value: number): Result {
  const { retention, timeline } = search;
  const { returns, bitOf } = timeline;
  let taken = takenBefore;
  let next = from;
  for (; next < returns.length; next++) {
    const { operation } = returns[next]!;
    if (retention[operation] !== kept) continue;
    if ((taken & bitOf[operation]!) === 0) break;
    taken &= ~bitOf[operation]!;
  }
  if (next === returns.length) return complete;
  if (--search.stepsLeft < 0) return outOfSteps;
  if (next > search.furthest) search.furthest = next;
  const configuration = (taken * returns.length + next) * valuesMax + value;
  const previous = search.failures.get(configuration);
  for (let known = previous; known !== undefined; known = known.previous)
    if (areSpent(retention, known.spent)) return known.blame;
  const blame = tryOpenOperations(search, next, taken, value);
  if (blame >= 0)
    search.failures.set(configuration, { blame, spent: spentOn(search, blame), previous });
  return blame;
}

function areSpent(retention: Retention, operations: readonly number[]): boolean {
  for (let i = 0; i < operations.length; i++)
    if (retention[operations[i]!] !== isSpent) return false;
  return true;
}

function spentOn({ spent, timeline }: Search, values: number): number[] {
  const operations: number[] = [];
  for (let i = 0; i < spent.length; i++)
    if ((values & (1 << timeline.leaves[spent[i]!]!)) !== 0) operations.push(spent[i]!);
  return operations;
}

/** Tries each kept operation that may come next: first those that are legal without a chain. */
function tryOpenOperations(search: Search, next: number, taken: number, value: number): Result {
  const { retention, timeline } = search;
  const { needs, forbids, leaves, bitOf } = timeline;
  const { open } = timeline.returns[next]!;
  let legal = 0;
  let illegal = 0;
  for (let i = 0; i < open.length; i++) {
    const operation = open[i]!;
    const bit = bitOf[operation]!;
    if (retention[operation] !== kept || (taken & bit) !== 0) continue;
    const needed = needs[operation]!;
    if (needed === noState ? forbids[operation] === value : needed !== value) illegal |= bit;
    else if (leaves[operation] !== noState) legal |= bit;
    // A legal read changes nothing, so no order is lost by putting it first.
    else return take(search, operation, next, taken, value);
  }
  let blame = 0;
  for (let i = 0; i < open.length && blame >= 0; i++) {
    const operation = open[i]!;
    if ((legal & bitOf[operation]!) === 0) continue;
    blame = combined(blame, take(search, operation, next, taken, leaves[operation]!));
  }
  for (let i = 0; i < open.length && blame >= 0; i++) {
    const operation = open[i]!;
    if ((illegal & bitOf[operation]!) === 0) continue;
    blame = combined(blame, enable(search, operation, next, taken, value));
  }
  return blame;
}

const combined = (blame: number, result: Result): Result => (result < 0 ? result : blame | result);

function take(
  search: Search,
  operation: number,
  next: number,
  taken: number,
  after: number,
): Result {
  const result = extend(search, next, taken | search.timeline.bitOf[operation]!, after);
  if (result === complete) search.reversedOrder.push(operation);
  return result;
}

/** Tries to make an illegal operation legal with optional ones, and to continue after it. */
function enable(
  search: Search,
  operation: number,
  next: number,
  taken: number,
  before: number,
): Result {
  const { needs, leaves, writers } = search.timeline;
  const chainStart = search.spent.length;
  const needed = needs[operation]!;
  if (needed !== noState) {
    const after = leaves[operation] === noState ? needed : leaves[operation]!;
    return supply(search, { operation, next, taken, before, after, chainStart }, needed, 0, true);
  }
  // It forbids the current value. One operation changes that, and the rest of a chain can wait.
  let blame = 0;
  for (let after = 0; after < writers.length && blame >= 0; after++) {
    if (after === before) continue;
    const move = { operation, next, taken, before, after, chainStart };
    blame = combined(blame, supply(search, move, after, allValues, true));
  }
  return blame;
}

/**
 * Builds the move's chain backwards: tries each way to `value` that avoids the values `onChain`.
 * The result blames `value` unless the move fails however the register gets that value.
 *
 * A way is skipped if it can stand in for the chosen one later. Any way can stand in for a
 * compare-and-set from the current value, and one that begins with a write can for a direct write.
 */
function supply(
  search: Search,
  move: Move,
  value: number,
  onChain: number,
  mayWrite: boolean,
): Result {
  if (--search.stepsLeft < 0) return outOfSteps;
  const { retention, timeline } = search;
  const { needs, calledAt } = timeline;
  const now = timeline.returns[move.next]!.event;
  const writers = timeline.writers[value]!;
  const bit = 1 << value;
  let write = -1;
  let called = 0;
  for (; called < writers.length && calledAt[writers[called]!]! < now; called++) {
    const writer = writers[called]!;
    if (retention[writer] !== forgotten) continue;
    if (needs[writer] === move.before) return beginChain(search, move, writer);
    if (needs[writer] === noState && write < 0) write = writer;
  }
  let blame = bit;
  if (write >= 0 && mayWrite) {
    const result = beginChain(search, move, write);
    if (result < 0 || (result & bit) === 0) return result;
    blame |= result;
  }
  let tried = onChain | bit;
  for (let i = 0; i < called; i++) {
    const writer = writers[i]!;
    const source = needs[writer]!;
    if (retention[writer] !== forgotten || source === noState) continue;
    if ((tried & (1 << source)) !== 0) continue;
    tried |= 1 << source;
    spend(search, writer);
    const result = supply(search, move, source, onChain | bit, mayWrite && write < 0);
    if (result < 0) return result;
    refund(search);
    if ((result & (bit | (1 << source))) === 0) return result;
    blame |= result;
  }
  return blame;
}

/** Spends the first operation of the move's chain, which completes it, and makes the move. */
function beginChain(search: Search, move: Move, writer: number): Result {
  spend(search, writer);
  const result = take(search, move.operation, move.next, move.taken, move.after);
  if (result === complete) search.reversedOrder.push(...search.spent.splice(move.chainStart));
  else if (result >= 0) refund(search);
  return result;
}

function spend({ retention, spent }: Search, operation: number): void {
  retention[operation] = isSpent;
  spent.push(operation);
}

function refund({ retention, spent }: Search): void {
  retention[spent.pop()!] = forgotten;
}
