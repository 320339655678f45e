/** Decides for each promise whether it has held, is broken or was not tested. */
import { present } from '../../core/data/present.ts';
import { stepsShowing } from '../../core/findings/distinct-findings.ts';
import type { PromiseResult } from '../../core/findings/promise-results.ts';
import { statusOf } from '../../core/findings/sweep-account.ts';
import type { StepResult } from '../../core/findings/sweep-table.ts';
import type { CheckResult } from '../../core/findings/verdict.ts';
import type { Plan } from '../../core/model/plan.ts';
import {
  isDisclaimed,
  isJudgedBy,
  needsWorkload,
  promiseNamesIn,
  promiseOfChecker,
  promiseText,
  type PromiseName,
} from '../../core/model/promises.ts';
import { sweepScenario } from '../../core/model/scenarios.ts';
import { sweepOnly } from '../../core/model/sweep.ts';
import type { VerdictFile } from '../../store/verdict-file.ts';
import type { Gap } from '../verdict/sweep-required.ts';
import { weakerPromise } from './weaker-promise.ts';

const testsOfPromises: Partial<Record<PromiseName, string>> = {
  durability: 'no step with such a crash passed',
  failover: 'no step saw a leader replaced',
  catchUp: 'no status gave state.index or highWaterMark after a fault',
  clockSkewMsMax: 'no step with a wrong clock passed',
};

export function promiseFields(
  plan: Plan,
  rows: readonly StepResult[] | undefined,
  checks: readonly CheckResult[],
): Pick<VerdictFile, 'promises'> {
  const promises = promiseAccount(plan, rows, checks);
  return promises.length === 0 ? {} : { promises };
}

/** A run without steps lists only the promises that it has broken. */
function promiseAccount(
  { promises }: Plan,
  rows: readonly StepResult[] | undefined,
  checks: readonly CheckResult[],
): PromiseResult[] {
  if (promises === undefined) return [];
  const { values, origins } = promises;
  const findings = checks.flatMap((check) => check.findings).filter(({ kind }) => kind !== 'note');
  const passed = (rows ?? []).filter((row) => statusOf(row) === 'passed');
  const resultOf = (name: PromiseName): PromiseResult => {
    const origin = origins[name] ?? 'assumed';
    const base = { name, text: promiseText(name, values), origin, steps: [] };
    const breaking = findings.filter(({ promise }) => promise === name);
    if (breaking.length > 0) {
      const isGuess = origin === 'assumed' || origin === 'pattern';
      const weaker = isGuess ? weakerPromise(name, values, breaking[0]!, checks) : undefined;
      const steps = [...new Set(breaking.flatMap(stepsShowing))];
      return {
        ...base,
        status: 'broken',
        steps,
        ...present({ weaker: weaker && promiseText(name, weaker) }),
      };
    }
    if (isDisclaimed(name, values)) return { ...base, status: 'not-promised' };
    const testing = passed.filter((row) => row.promises?.includes(name));
    const steps = [...new Set(testing.map(({ id }) => id))];
    const why = whyUnjudged(name, checks);
    if (why === undefined && steps.length > 0) return { ...base, status: 'held', steps };
    return {
      ...base,
      status: 'not-tested',
      why: why ?? testsOfPromises[name] ?? 'no step that tests it passed',
    };
  };
  return promiseNamesIn(values)
    .map(resultOf)
    .filter(({ status }) => rows !== undefined || status === 'broken');
}

function whyUnjudged(name: PromiseName, checks: readonly CheckResult[]): string | undefined {
  if (needsWorkload(name) && !isJudgedBy(name, checks)) return 'no workload that tests it ran';
  // Some losses show only in the final reads, which a run that failed may have left out.
  const open = checks.find(({ checker, verdict, notApplicable }) => {
    const judged = promiseOfChecker(checker);
    const isRelevant = name === 'durability' ? judged !== undefined : judged === name;
    return isRelevant && verdict.verdict === 'unknown' && !notApplicable;
  });
  return open && `the check ${open.checker} gave no result`;
}

/**
 * A whole sweep cannot pass without its declared promises. A user who names the steps or the
 * workload has asked for a part of it.
 */
export function whyPromiseUntested(plan: Plan, rows: readonly StepResult[]): Gap | undefined {
  const { promises, options, sweep, checks = [] } = plan;
  const isPart =
    sweepOnly in options || sweepScenario in options || sweep?.isFurther || sweep?.continued;
  if (promises === undefined || isPart) return undefined;
  // A failed step counts, or the gate could not accept its violation.
  const ran = rows.filter((row) => statusOf(row) === 'passed' || statusOf(row) === 'failed');
  const tested = new Set(ran.flatMap((row) => row.promises ?? []));
  const untested = promiseNamesIn(promises.values)
    .filter((name) => promises.origins[name] === 'declared' && !isDisclaimed(name, promises.values))
    .filter((name) => !tested.has(name) && (!needsWorkload(name) || isJudgedBy(name, checks)))
    .map((name) => promiseText(name, promises.values));
  if (untested.length === 0) return undefined;
  return [
    'vacuous',
    `no step has tested the promise ${untested.join(', nor ')}`,
    'fix what kept its steps from running, or remove the promise',
  ];
}
