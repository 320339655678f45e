/**
 * Selects the earliest violations when many objects (keys) have one.
 *
 * The default engine backtracks as soon as a later operation becomes impossible, so the event that
 * it reports can be too early. A lost write that only the final reads reveal would then outrank a
 * stale read under load, and a sweep would show that read's step as passed.
 */
import type { Attempts } from './attempts.ts';
import { furthestEventOf } from './jit/furthest.ts';
import type { Problem } from './problem.ts';
import { queueHistoryOf } from './queue/elements.ts';
import { entryOf, type PartViolation } from './search.ts';

/**
 * Returns at most `count` violations, the earliest first. `attempts` is the budget for locating
 * them exactly. Without it, or once it is spent, they are ranked by the event that the engine
 * reported.
 */
export function firstViolations(
  violations: readonly PartViolation[],
  count: number,
  attempts?: Attempts,
): PartViolation[] {
  const candidates = violations.toSorted(byEntry);
  if (attempts === undefined || candidates.length <= count) return candidates.slice(0, count);
  let first: PartViolation[] = [];
  for (const candidate of candidates) {
    const isFull = first.length === count;
    if (isFull && (attempts.areOver() || byEntry(candidate, first.at(-1)!) >= 0)) break;
    first = [...first, withExactEvent(candidate, attempts)].toSorted(byEntry).slice(0, count);
  }
  return first;
}

function withExactEvent(violation: PartViolation, attempts: Attempts): PartViolation {
  const { problem, furthestEvent } = violation;
  if (attempts.areOver() || !mayBacktrackEarly(problem)) return violation;
  return { ...violation, furthestEvent: furthestEventOf(attempts, problem, furthestEvent) };
}

/**
 * The engine looks ahead only with a model's effects or `canReach`. It decides a queue with unique
 * values without a search.
 */
const mayBacktrackEarly = (problem: Problem): boolean =>
  problem.effects !== undefined ||
  (problem.model.canReach !== undefined && queueHistoryOf(problem) === undefined);

const byEntry = (a: PartViolation, b: PartViolation): number => entryOf(a) - entryOf(b);
