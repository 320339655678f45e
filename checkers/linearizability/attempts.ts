/**
 * Runs searches of weakened problems (`relax.ts`) under one shared limit of work. Work is counted
 * in steps, not in time, so a history gets the same counterexample on a busy machine as on an idle
 * one.
 *
 * A problem is the numbered operations of one object (`problem.ts`). A retention says for each
 * operation how much of it a weakened problem keeps (`relax.ts`): call and result (`kept`), only
 * the call (`forgotten`), or nothing.
 */
import type { Engine, SearchLimits, SearchOutcome } from './engine.ts';
import { searchDirectly } from './few-values/direct.ts';
import type { Problem } from './problem.ts';
import { relax, type Retention } from './relax.ts';

export interface Attempts {
  /**
   * Searches the weakened problem. An order in the outcome uses the operation numbers of `problem`.
   */
  search(problem: Problem, retention: Retention): SearchOutcome;
  /**
   * The same without the engine (`few-values/direct.ts`), and with the exact `furthestEvent` in
   * `problem`. Undefined if the engine is needed.
   */
  searchDirectly(problem: Problem, retention: Retention): SearchOutcome | undefined;
  /** Whether the steps are used up, or the deadline of the whole check has passed. */
  areOver(): boolean;
}

/** `limits` apply to each search, `stepsInAll` to their sum. */
export function attemptsOf(engine: Engine, limits: SearchLimits, stepsInAll: number): Attempts {
  let steps = 0;
  function direct(problem: Problem, retention: Retention): SearchOutcome | undefined {
    const outcome = searchDirectly(engine, problem, retention, limits.stepsMax);
    if (outcome === undefined) return undefined;
    steps += problem.size / operationsPerStep + outcome.steps;
    return outcome.kind === 'exhausted' ? undefined : outcome;
  }
  return {
    searchDirectly: direct,
    search(problem, retention) {
      const directOutcome = direct(problem, retention);
      if (directOutcome !== undefined) return directOutcome;
      const { problem: weaker, origin } = relax(problem, retention);
      const outcome = engine(weaker, limits);
      steps += stepsToBegin + problem.size / operationsPerStep + weaker.size + outcome.steps;
      if (outcome.kind !== 'linearizable') return outcome;
      return { ...outcome, order: outcome.order.map((number) => origin[number]!) };
    },
    areOver: () => steps >= stepsInAll || performance.now() > limits.deadlineMs,
  };
}

/**
 * A search is also charged for its setup: this many steps, plus one for every `operationsPerStep`
 * operations of the problem that is weakened.
 */
const stepsToBegin = 50;
const operationsPerStep = 16;
