/**
 * Finds the smallest evidence that a problem is not linearizable, by weakening it (relax.ts) as
 * long as it stays so.
 *
 * The evidence has two parts. The needed operations are those whose results no order explains
 * together, whatever happened to the others; if any one of these results is ignored, an order
 * exists. The supporting operations are the others that those orders use. Without them, for
 * example, a read's value would have no source.
 *
 * Ignoring more results never makes a linearizable problem non-linearizable, so one attempt per
 * operation is enough. If an attempt reaches its limit, the operation is kept. The evidence is then
 * sound, but possibly not the smallest.
 *
 * A problem is the numbered operations of one object (`problem.ts`). A retention says for each
 * operation how much of it a weakened problem keeps (`relax.ts`): call and result (`kept`), only
 * the call (`forgotten`), or nothing. `attempts` runs searches under a shared limit of work.
 */
import type { Attempts } from './attempts.ts';
import type { SearchOutcome } from './engine.ts';
import type { Problem } from './problem.ts';
import { recentOnly } from './recent.ts';
import {
  everythingOf,
  retentionWithoutResult,
  forgotten,
  gone,
  kept,
  relax,
  type Retention,
  upTo,
} from './relax.ts';
import { firstClash } from './zones.ts';

export interface ViolationEvidence {
  /** Numbers of operations in the problem, unsorted. */
  readonly needed: readonly number[];
  readonly supporting: readonly number[];
  /** The needed operation that returns last: with its return, no order is left. */
  readonly blocked: number;
  /** How much is kept of each operation: the remaining problem is the proof. */
  readonly retention: Retention;
  /** Whether all needed operations are known to be necessary. */
  readonly smallest: boolean;
}

/** `furthestEvent` is the position of the return that no order gets past. */
export function shrinkViolation(
  attempts: Attempts,
  whole: Problem,
  furthestEvent: number,
): ViolationEvidence {
  const past = upTo(whole, furthestEvent);
  // Start from the smallest violation that is cheap to find: a direct contradiction among unique
  // writes, else one among the latest operations, else the whole prefix.
  const initial = clashingOnly(whole, past) ?? recentOnly(attempts, whole, past) ?? past;
  // The weakened problem is usually small, and only it is examined from here on.
  const { problem, origin } = relax(whole, initial);
  const retention = everythingOf(problem);
  const blocked = ~whole.events[furthestEvent]!;
  const smallest = minimize(problem, retention, origin.indexOf(blocked), attempts);
  const needed = numbersWhere(retention, kept);
  const support = supporting(attempts, problem, retention, needed);
  const inWhole = (number: number): number => origin[number]!;
  return {
    needed: needed.map(inWhole),
    supporting: support.operations.map(inWhole),
    blocked,
    retention: retentionOf(whole, origin, retention),
    smallest: smallest && support.complete,
  };
}

/** Ignores the results of all operations except those that contradict each other. */
function clashingOnly(whole: Problem, past: Retention): Retention | undefined {
  const clash = firstClash(whole);
  if (clash === undefined) return undefined;
  const clashing = new Set(clash.operations);
  return past.map((retained, operation) =>
    retained === kept && !clashing.has(operation)
      ? retentionWithoutResult(whole, operation)
      : retained,
  );
}

function retentionOf(whole: Problem, origin: Int32Array, retention: Retention): Retention {
  const all = new Uint8Array(whole.size).fill(gone);
  for (let number = 0; number < origin.length; number++) all[origin[number]!] = retention[number]!;
  return all;
}

/**
 * Ignores results in ever smaller groups, as in delta debugging: reads first, and the oldest first.
 * Changes `retention` in place. Returns false if an attempt reached its limit.
 */
function minimize(
  problem: Problem,
  retention: Retention,
  blocked: number,
  attempts: Attempts,
): boolean {
  let decided = true;
  const { readOnly } = problem;
  const others = numbersWhere(retention, kept).filter((number) => number !== blocked);
  let candidates = others
    .filter((number) => readOnly[number] === 1)
    .concat(others.filter((number) => readOnly[number] === 0));
  for (let size = Math.ceil(candidates.length / 2); size > 0; size = nextSize(size)) {
    for (let start = 0; start < candidates.length; start += size) {
      if (attempts.areOver()) return false;
      const group = candidates.slice(start, start + size);
      if (tryToIgnore(attempts, problem, retention, group) === 'exhausted' && size === 1)
        decided = false;
    }
    candidates = candidates.filter((number) => retention[number] === kept);
  }
  return decided;
}

/** Ignores the group's results if the problem stays not linearizable without them. */
function tryToIgnore(
  attempts: Attempts,
  problem: Problem,
  retention: Retention,
  group: readonly number[],
): SearchOutcome['kind'] {
  for (const number of group) retention[number] = retentionWithoutResult(problem, number);
  const { kind } = attempts.search(problem, retention);
  if (kind !== 'not-linearizable') for (const number of group) retention[number] = kept;
  return kind;
}

const nextSize = (size: number): number => (size === 1 ? 0 : Math.ceil(size / 2));

/**
 * Finds a minimal set of supporting operations that shows that each needed operation is needed. It
 * collects the operations of the order that exists once a needed result is ignored, and then tries
 * to leave out each.
 */
function supporting(
  attempts: Attempts,
  problem: Problem,
  retention: Retention,
  needed: readonly number[],
): { operations: number[]; complete: boolean } {
  const all = numbersWhere(retention, forgotten);
  const neededOnly = new Uint8Array(retention.length);
  for (const number of needed) neededOnly[number] = kept;
  /**
   * Returns the supporting operations of an order that ignores the result of `spared`, or undefined
   * if there is no such order.
   */
  const supportUsed = (spared: number, support: readonly number[]): number[] | undefined => {
    const weaker = neededOnly.slice();
    weaker[spared] = retentionWithoutResult(problem, spared);
    for (const number of support) weaker[number] = forgotten;
    const outcome = attempts.search(problem, weaker);
    if (outcome.kind !== 'linearizable') return undefined;
    const used: number[] = [];
    for (let i = 0; i < outcome.order.length; i++)
      if (neededOnly[outcome.order[i]!] === gone) used.push(outcome.order[i]!);
    return used;
  };
  let chosen: number[] = [];
  /** By needed operation: the support of the last order that was found without its result. */
  const usedFor = new Map<number, readonly number[]>();
  // Step 1: add supporting operations until ignoring any one needed result leaves an order.
  for (const spared of needed) {
    if (attempts.areOver()) return { operations: chosen, complete: false };
    const used = supportUsed(spared, chosen) ?? supportUsed(spared, all);
    if (used === undefined) continue;
    usedFor.set(spared, used);
    chosen = [...new Set(chosen.concat(used))];
  }
  if (usedFor.size < needed.length) return { operations: chosen, complete: false };
  /** Whether `support` allows all those orders. Only one that used `dropped` is searched again. */
  const isEnough = (support: readonly number[], dropped: number): boolean =>
    needed.every((spared) => {
      if (!usedFor.get(spared)!.includes(dropped)) return true;
      const used = supportUsed(spared, support);
      if (used !== undefined) usedFor.set(spared, used);
      return used !== undefined;
    });
  // Step 2: drop those that turn out to be unnecessary.
  for (const number of chosen) {
    if (attempts.areOver()) break;
    const fewer = chosen.filter((other) => other !== number);
    if (isEnough(fewer, number)) chosen = fewer;
  }
  return { operations: chosen, complete: true };
}

export function numbersWhere(retention: Retention, level: number): number[] {
  const numbers: number[] = [];
  for (let number = 0; number < retention.length; number++)
    if (retention[number] === level) numbers.push(number);
  return numbers;
}
