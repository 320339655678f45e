/** Relates the violations of a run to its promises: which one each breaks, and which break none. */
import { present } from '../../core/data/present.ts';
import { verdictOf } from '../../core/findings/grades.ts';
import { firstWitnessOf } from '../../core/findings/revealing-entry.ts';
import { unfinishedCheck } from '../../core/findings/unfinished-check.ts';
import {
  combine,
  unknown,
  valid,
  type CheckResult,
  type Finding,
} from '../../core/findings/verdict.ts';
import { isNemesis, type Entry } from '../../core/history/entry.ts';
import { stepSpans } from '../../core/history/sweep-spans.ts';
import type { Plan } from '../../core/model/plan.ts';
import type { Violation } from '../../core/promises/definition.ts';
import { isLoss } from '../../core/promises/losses.ts';
import {
  isDisclaimed,
  promiseDefinitions,
  promisesIn,
  promiseText,
  type StatedPromise,
} from '../../core/promises/registry.ts';
import { isViolation, violationsIn } from './violations.ts';

export function heldToPromises(
  plan: Plan,
  marks: readonly Entry[],
  checks: readonly CheckResult[],
): readonly CheckResult[] {
  if (plan.promises === undefined) return checks;
  const { values } = plan.promises;
  const order = Object.keys(promiseDefinitions);
  const promises = promisesIn(values).toSorted(
    (a, b) => order.indexOf(a.name) - order.indexOf(b.name),
  );
  const spans = stepSpans(marks);
  const violations = violationsIn({ plan, marks, spans, checks });
  const firstFault = marks.find(({ process }) => isNemesis(process))?.index ?? Infinity;
  const judge = (violation: Violation): Finding => {
    const { finding } = violation;
    const followsFault = (firstWitnessOf(finding) ?? 0) > firstFault;
    const allowing = isLoss(finding) && followsFault && promiseAllowing(violation, promises);
    if (allowing) return allowedLoss(finding, allowing);
    return { ...finding, ...blameFor(violation, promises) };
  };
  const judged = new Map(violations.map((violation) => [violation.finding, judge(violation)]));
  return checks.map((check) =>
    withFindings(
      check,
      check.findings.map((each) => judged.get(each) ?? each),
    ),
  );
}

/** `durability: 'none'` allows a loss after any fault, unless another promise covers that fault. */
function promiseAllowing(
  loss: Violation,
  promises: readonly StatedPromise[],
): StatedPromise | undefined {
  const [durability, partitions] = ['durability', 'partitions'].map((wanted) =>
    promises.find(({ name }) => name === wanted),
  );
  const covering = [durability, partitions]
    .filter((each) => each !== undefined)
    .filter(({ definition, value }) => definition.isBrokenBy(loss, value));
  if (covering.length > 0) return covering.find(isDisclaimed);
  return durability && isDisclaimed(durability) ? durability : undefined;
}

function blameFor(
  violation: Violation,
  promises: readonly StatedPromise[],
): Pick<Finding, 'promise' | 'weaker'> {
  const kept = promises.filter((each) => !isDisclaimed(each));
  const broken =
    kept.find(({ definition, value }) => definition.isBrokenBy(violation, value)) ??
    kept.find(({ name }) => violation.isLoss && name === 'durability');
  if (broken === undefined) return {};
  const { name, definition } = broken;
  // If the step is only a guess, so is its fault.
  const value = violation.finding.isStepSuspected
    ? undefined
    : definition.weakerFor?.(violation, broken.value);
  const weaker = value === undefined ? undefined : promiseText({ name, value });
  return { promise: name, ...present({ weaker }) };
}

const allowedLossType = 'allowed-loss';

const allowedLoss = ({ entries }: Finding, promise: StatedPromise): Finding => ({
  type: allowedLossType,
  kind: 'note',
  summary: `acknowledged writes were lost after a fault, which ${promiseText(promise)} allows`,
  entries,
});

/** The check's verdict follows from the violations that are left. */
function withFindings(check: CheckResult, judged: readonly Finding[]): CheckResult {
  const left = judged.filter(isViolation);
  if (left.length === check.findings.filter(isViolation).length)
    return { ...check, findings: judged };
  const allowed = judged.find(({ type }) => type === allowedLossType);
  const findings = judged.filter((each) => each.type !== allowedLossType || each === allowed);
  const unfinished = findings.find(({ type }) => type === unfinishedCheck);
  return {
    ...check,
    findings,
    verdict: combine([verdictOf(findings), unfinished ? unknown('budget') : valid]),
    summary: (left[0] ?? unfinished)?.summary ?? `no promise is broken, although ${check.summary}`,
  };
}
