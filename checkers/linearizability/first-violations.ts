/**
 * Chooses the violations that come first in the history, among those of many objects.
 *
 * The default engine backtracks early when a later operation becomes impossible. A value that was
 * lost early and is missed only by the final reads therefore seems to be the first violation, and
 * would hide those under load. A sweep would then show a step with a violation as passed.
 */
import type { Operation } from '../../src/core/history/operation.ts';
import type { Attempts } from './attempts.ts';
import { furthestEventOf } from './jit/furthest.ts';
import type { Problem } from './problem.ts';
import { queueHistoryOf } from './queue/elements.ts';
import type { PartViolation } from './search.ts';

/**
 * At most `count` violations, the earliest first. Without `attempts`, or once they are over, the
 * events that the engine has reported decide.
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
    const mayBeEarlier = first.length < count || byEntry(candidate, first.at(-1)!) < 0;
    if (!mayBeEarlier) break;
    if (attempts.areOver() && first.length === count) break;
    first = [...first, withExactEvent(candidate, attempts)].toSorted(byEntry).slice(0, count);
  }
  return first;
}

function withExactEvent(violation: PartViolation, attempts: Attempts): PartViolation {
  const { problem, furthestEvent } = violation;
  if (attempts.areOver() || !mayBacktrackEarly(problem)) return violation;
  return { ...violation, furthestEvent: furthestEventOf(attempts, problem, furthestEvent) };
}

/** A queue with unique values is decided without a search. */
const mayBacktrackEarly = (problem: Problem): boolean =>
  problem.effects !== undefined ||
  (problem.model.canReach !== undefined && queueHistoryOf(problem) === undefined);

/** The completion that no order gets past. */
export const entryOf = ({ problem, furthestEvent }: PartViolation): number =>
  operationOf(problem, furthestEvent).completeIndex!;

export const operationOf = ({ operations, events }: Problem, event: number): Operation =>
  operations[~events[event]!]!;

const byEntry = (a: PartViolation, b: PartViolation): number => entryOf(a) - entryOf(b);
