/**
 * Runs an engine over many problems within one budget, so that a hard one does not starve the easy
 * ones. All get a few steps, those that need more get eight times as many in the next round, and so
 * on until all are decided or the budget is spent. A violation counts even if other problems stay
 * undecided.
 *
 * A problem is the numbered operations of one object (`problem.ts`). In the results, `partIndex` is
 * the index of a problem in the list that was passed in.
 */
import type { Engine, SearchLimits, SearchOutcome } from './engine.ts';
import { operationOfEvent, type Problem } from './problem.ts';
import { isLinearization } from './witness.ts';

export interface SearchResult {
  readonly violations: readonly PartViolation[];
  readonly undecided: readonly Undecided[];
  /**
   * Indexes of problems for which an engine returned an invalid order: the engine or the model is
   * wrong.
   */
  readonly refuted: readonly number[];
  readonly steps: number;
}

/** The index of a problem that is not linearizable, and the event that no order gets past. */
export interface PartViolation {
  readonly partIndex: number;
  readonly problem: Problem;
  readonly furthestEvent: number;
}

/** The history index of the completion that no order gets past. */
export const entryOf = ({ problem, furthestEvent }: PartViolation): number =>
  operationOfEvent(problem, furthestEvent).completeIndex!;

/** The index of a problem that was not decided, and the limit that stopped it. */
export interface Undecided {
  readonly partIndex: number;
  readonly outcome: SearchOutcome & { kind: 'exhausted' };
}

export interface SearchBudget extends Omit<SearchLimits, 'stepsMax'> {
  readonly stepsFirst: number;
}

/** Problems are computed on demand. A violation ends the search after its round. */
export function searchAll(
  engine: Engine,
  problems: readonly (() => Problem)[],
  budget: SearchBudget,
): SearchResult {
  const violations: PartViolation[] = [];
  const stopped: Undecided[] = [];
  const refuted: number[] = [];
  let steps = 0;
  let pending: PendingProblem[] = problems.map((make, partIndex) => ({
    partIndex,
    make,
    outcome: notStarted,
  }));
  for (let stepsMax = budget.stepsFirst; pending.length > 0; stepsMax *= roundGrowth) {
    // The last remaining problem can starve no other, so it gets no limit of steps.
    const limits = {
      ...budget,
      stepsMax: pending.length === 1 ? Number.POSITIVE_INFINITY : stepsMax,
    };
    const unfinished: PendingProblem[] = [];
    for (const { partIndex, make, outcome: before } of pending) {
      if (performance.now() > budget.deadlineMs) {
        stopped.push({ partIndex, outcome: { ...before, by: 'time' } });
        continue;
      }
      const problem = make();
      const outcome = engine(problem, limits);
      steps += outcome.steps;
      if (outcome.kind === 'not-linearizable')
        violations.push({ partIndex, problem, furthestEvent: outcome.furthestEvent });
      else if (outcome.kind === 'linearizable') {
        // The engine's order is verified independently.
        if (!isLinearization(problem, outcome.order)) refuted.push(partIndex);
      } else if (outcome.by === 'steps') {
        unfinished.push({ partIndex, make: () => problem, outcome });
      } else {
        stopped.push({ partIndex, outcome });
      }
    }
    const continues = violations.length === 0 && performance.now() < budget.deadlineMs;
    if (!continues)
      stopped.push(...unfinished.map(({ partIndex, outcome }) => ({ partIndex, outcome })));
    pending = continues ? unfinished : [];
  }
  return { violations, undecided: stopped, refuted, steps };
}

interface PendingProblem extends Undecided {
  readonly make: () => Problem;
}

const notStarted = { kind: 'exhausted', by: 'time', linearized: 0, steps: 0 } as const;
const roundGrowth = 8;
