/** Runs only the linearizability checker on a history. */
import type { LinearizabilityCounterexample } from '../../src/core/findings/counterexample.ts';
import type { History } from '../../src/core/history/entry.ts';
import {
  type Budget,
  type Checker,
  defaultBudget,
  type PartialResultListener,
} from '../../src/core/seams/checker.ts';
import { traceOf } from '../../src/core/model/trace.ts';
import { type CheckResult, describeVerdict } from '../../src/core/findings/verdict.ts';

export const check = async (
  checker: Checker,
  history: History,
  budget: Budget = defaultBudget,
  found?: PartialResultListener,
): Promise<CheckResult> => checker.check({ history, trace: traceOf([]), nodes: [] }, budget, found);

/** `valid`, `invalid (safety)`, `unknown (budget)` … */
export const verdictOf = async (...args: Parameters<typeof check>): Promise<string> =>
  describeVerdict((await check(...args)).verdict);

export const counterexampleOf = (result: CheckResult): LinearizabilityCounterexample =>
  result.findings[0]!.details as LinearizabilityCounterexample;
