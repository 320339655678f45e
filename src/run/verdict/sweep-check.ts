/**
 * Judges a sweep: a run whose first step, called calm, has no fault, and whose other steps inject
 * one fault each. It passes if every step ran, its faults hit something, and the service had no
 * leftovers, such as a leaked connection or an open transaction. The evidence is in marks, the
 * entries that the sweep wrote to the history.
 *
 * This is not a checker of the registry, because a step's outcome depends on the findings of all
 * checkers.
 */
import { counted, shownList } from '../../../checkers/claims/shown.ts';
import { present } from '../../core/data/present.ts';
import { effectNotes, notTested } from '../../core/findings/effect-notes.ts';
import { traitsOf } from '../../core/model/runtime-traits.ts';
import { isCalm, outcomeText, type StepResult } from '../../core/findings/sweep-table.ts';
import { unfinishedNote } from '../../core/findings/unfinished-check.ts';
import {
  type CheckResult,
  combine,
  type Finding,
  invalid,
  unknown,
  type UnknownReason,
  valid,
} from '../../core/findings/verdict.ts';
import type { Entry } from '../../core/history/entry.ts';
import {
  pointCountsIn,
  type StepSpan,
  stepSpans,
  sweepMarks,
} from '../../core/history/sweep-spans.ts';
import type { Plan } from '../../core/model/plan.ts';
import { sweepName } from '../../core/model/sweep.ts';
import type { Outline } from '../../judge/outline.ts';
import { firstStartFindings } from './first-start-findings.ts';
import type { SweepFacts, VerdictFile } from '../../store/verdict-file.ts';
import { otherShardsNote, shardResultOf } from '../shards/shard-result.ts';
import { auditFindings } from './audit-findings.ts';
import { isInterrupted } from './completeness.ts';
import { alreadyBroken, stepResults } from './sweep-steps.ts';
import { sweepFactsIn } from './sweep-facts.ts';
import { isUserScenario, sweepScenario } from '../../core/model/scenarios.ts';

/** Why a sweep is incomplete: the reason of its unknown verdict, and a description. */
export type Gap = [reason: UnknownReason, description: string];

/**
 * Reports the leaks that the steps recorded. It runs before the allowances for an overloaded host
 * and an interrupted run, which may weaken it; `withSweep` completes it afterwards.
 */
export function leftoversCheck(marks: readonly Entry[]): CheckResult[] {
  const spans = stepSpans(marks);
  if (spans.length === 0) return [];
  const findings = [
    ...spans.flatMap(leftoversOf),
    ...spans.flatMap(auditFindings),
    ...firstStartFindings(marks),
  ];
  return [sweepCheckOf(findings)];
}

export function sweepCheckOf(findings: readonly Finding[]): CheckResult {
  const certain = findings.find(({ kind }) => kind !== 'note');
  const verdict = certain ? invalid('liveness') : valid;
  return { checker: sweepName, verdict, summary: certain?.summary ?? '', findings };
}

/** The leftovers of one step. A certain one is a liveness violation, and any other a warning. */
const leftoversOf = ({ id, marks, fromNs }: StepSpan): Finding[] =>
  sweepMarks(marks, 'sweep-leftover').map(({ type, from, to, summary, isCertain, ...mark }) =>
    Object.assign(
      {
        type: String(type),
        title: `${from} to ${to}`,
        summary: String(summary),
        step: id,
        entries: [mark.index],
        details: { fromNs, toNs: mark.timeNs, ...present({ othersServed: mark.othersServed }) },
      },
      isCertain === true
        ? ({ kind: 'liveness' } as const)
        : ({ kind: 'note', warning: true } as const),
    ),
  );

/**
 * Builds the table of steps, and adds warnings and the coverage to the check from `leftoversCheck`.
 * Also names the step in the summary of every violation and warning of all checks. `outline` is a
 * summary of the history.
 */
export function withSweep(
  plan: Plan,
  outline: Outline,
  checks: readonly CheckResult[],
): Pick<VerdictFile, 'checks' | 'sweep' | 'sweepPoints' | 'sweepFacts' | 'shard'> {
  if (outline.steps.length === 0) return { checks };
  const hangs = hangWarnings(outline);
  const findings = [...checks.flatMap((check) => check.findings), ...hangs];
  const sweep = stepResults(plan, outline, findings);
  const sweepFacts = sweepFactsIn(outline.marks);
  const steps = triedSteps(sweep);
  const shard = shardResultOf(plan, outline.marks);
  // Another shard may test what this one has not, so only their merge can be vacuous.
  const gap =
    whyUndecided(steps) ??
    whyUnfinished(steps, sweepFacts, isInterrupted(outline.marks)) ??
    (shard ? undefined : whyVacuous(plan, sweep, [sweepFacts!]));
  const notes = traitsOf(plan.runtime).isVirtual && isService(steps) ? [effectsUntested] : [];
  if (shard) notes.push(otherShardsNote(shard));
  const complete = (check: CheckResult): CheckResult =>
    check.checker === sweepName
      ? withCoverage({ ...check, findings: [...check.findings, ...hangs, ...notes] }, steps, gap)
      : check;
  const sweepPoints = pointCountsIn(outline.marks);
  return {
    checks: checks.map(withStepNames).map(complete),
    sweep,
    ...present({ sweepPoints, sweepFacts, shard }),
  };
}

/** Only the steps of a cluster's sweep are in groups. */
const isService = (steps: readonly StepResult[]): boolean =>
  steps.length > 1 && steps.every(({ group }) => group === undefined);

const effectsUntested: Finding = {
  type: effectNotes.untested,
  kind: 'note',
  summary:
    'actions that are half done, done twice or not read back: the simulator does not follow them',
  entries: [],
};

/** These faults delay nothing, so the service knows of each failure at once. */
const instantFaults = new Set(['lost-reply', 'error-reply', 'reset']);

/**
 * Warns of actions that timed out under one of the `instantFaults`: the service probably hangs.
 * Timeouts prove nothing if even the calm step had some, or if the service did not recover.
 */
function hangWarnings({ marks, steps }: Outline): Finding[] {
  // `steps` has the counts of each step, in the order of the spans. The first is the calm step.
  if (steps[0]!.timedOut > 0) return [];
  return stepSpans(marks).flatMap(({ id, fault, ended }, index) => {
    const { timedOut } = steps[index]!;
    if (timedOut === 0 || !instantFaults.has(fault) || ended?.recoverySeconds === undefined)
      return [];
    const summary = `in step ${id}, ${counted(timedOut, 'action')} got no response in time, although the fault delays nothing: a timeout may be missing`;
    return {
      type: 'no-response',
      kind: 'note',
      warning: true,
      summary,
      title: id,
      step: id,
      entries: [],
    };
  });
}

/**
 * Begins the summaries of the check and its findings with their step. Plain notes stay as they are.
 */
function withStepNames(check: CheckResult): CheckResult {
  const withStepName = (finding: Finding, text: string): string => {
    const { step, kind, warning } = finding;
    if (step === undefined || (kind === 'note' && !warning)) return text;
    if (!isCalm({ id: step })) return `in step ${step}, ${text}`;
    // Remove the checker's own words for the same fact, so that it is not stated twice.
    return `without any fault, ${text.replace(/^without any fault, | with no fault on their path| after healing/, '')}`;
  };
  const rename = (finding: Finding) => ({
    ...finding,
    summary: withStepName(finding, finding.summary),
  });
  const first = check.findings.find(({ kind }) => kind !== 'note');
  const summary = first ? withStepName(first, check.summary) : check.summary;
  return { ...check, summary, findings: check.findings.map(rename) };
}

/**
 * Adds how much the sweep has tested to its check. A gap makes a valid check unknown. Beside a
 * violation, it becomes a note.
 */
export function withCoverage(
  check: CheckResult,
  steps: readonly StepResult[],
  gap: Gap | undefined,
): CheckResult {
  const unfinished = gap && check.verdict.verdict === 'invalid' ? [unfinishedNote(...gap)] : [];
  return {
    ...check,
    verdict: combine([check.verdict, gap ? unknown(gap[0]) : valid]),
    summary: check.summary || (gap?.[1] ?? tallyOf(steps)),
    findings: [...check.findings, ...missNotes(steps), ...unfinished],
  };
}

export const missNotes = (steps: readonly StepResult[]): Finding[] =>
  steps
    .filter((step) => step.outcome === 'hit-nothing' && !isUserScenario(step))
    .map((step) => (step.isUnreached ? unreachedNote(step) : missWarning(step)));

export function whyUndecided(steps: readonly StepResult[]): Gap | undefined {
  const step = steps.find(({ outcome, why }) => outcome === 'undecided' && why !== alreadyBroken);
  return step && ['undecided', `after step ${step.id}, ${step.why}`];
}

/**
 * Why steps are missing, so that the sweep cannot pass even if its violations are excused. `facts`
 * are undefined if it did not get far enough to plan the steps after the calm one.
 */
export function whyUnfinished(
  steps: readonly StepResult[],
  facts: SweepFacts | undefined,
  wasInterrupted: boolean,
): Gap | undefined {
  const withOutcome = (outcome: StepResult['outcome']) =>
    steps.filter((step) => step.outcome === outcome);
  const countOfAll = ({ length }: readonly StepResult[]) =>
    `${length} of ${counted(steps.length, 'step')}`;
  const cut = withOutcome('cut-off');
  const notRun = withOutcome('not-run');
  const advice = wasInterrupted ? '' : ': raise or remove --time-limit';
  if (cut.length > 0) return ['undecided', `the sweep was cut off at step ${cut[0]!.id}${advice}`];
  if (notRun.length > 0) return ['undecided', `${countOfAll(notRun)} did not run`];
  if (facts === undefined) return ['undecided', 'no step ran after the calm one'];
  if (facts.handover) return ['undecided', 'the last steps did not run'];
  const unreached = [...withOutcome('hit-nothing'), ...withOutcome('violation')].find(
    (step) => isUserScenario(step) && step.why !== undefined,
  );
  return unreached && ['vacuous', `${unreached.id} was not reached: ${unreached.why}`];
}

export const triedSteps = (sweep: readonly StepResult[]): StepResult[] =>
  sweep.filter(({ outcome }) => outcome !== 'not-tried');

/** `facts` are those of each cluster. */
export const whyVacuous = (
  plan: Plan,
  sweep: readonly StepResult[],
  facts: readonly SweepFacts[],
): Gap | undefined =>
  whyNoneHit(triedSteps(sweep)) ?? whyNoneTried(plan, sweep) ?? whyNoPartition(facts);

/** The sweep is vacuous only if every step missed, except the calm one, which has no fault. */
function whyNoneHit(steps: readonly StepResult[]): Gap | undefined {
  const missed = steps.filter(({ outcome }) => outcome === 'hit-nothing');
  if (missed.length === 0 || missed.length < steps.length - 1) return undefined;
  const what = missed.every(({ isUnreached }) => isUnreached)
    ? 'no scenario was reached'
    : 'no fault hit anything';
  return ['vacuous', `${what}: ${shownList(missed.map(({ id }) => id))}`];
}

/** A sweep has tested no fault if all the steps that the user selected turned out impossible. */
function whyNoneTried({ options }: Plan, sweep: readonly StepResult[]): Gap | undefined {
  const selected = options['sweep.only']?.split(',') ?? [];
  const faults = sweep.filter((step) => !isCalm(step));
  if (faults.some(({ outcome }) => outcome !== 'not-tried')) return undefined;
  const untried = faults.find(
    ({ id }) => selected.includes(id) || (sweepScenario in options && id.startsWith('scenario:')),
  );
  return untried && ['vacuous', `step ${untried.id} was not tried: ${untried.why}`];
}

/** Several nodes have not been tested as a cluster until a link between them was cut. */
function whyNoPartition(facts: readonly SweepFacts[]): Gap | undefined {
  const [advice] = facts.flatMap(({ withoutPartition }) => withoutPartition ?? []);
  if (advice === undefined || facts.some(({ cutLinks }) => cutLinks.length > 0)) return undefined;
  return ['vacuous', `no partition was tested: ${advice}`];
}

/** Counts the steps by outcome: `13 of 14 steps passed (1 with a warning), 1 hit nothing`. */
function tallyOf(steps: readonly StepResult[]): string {
  const { passed = [], warning = [], ...others } = Object.groupBy(steps, outcomeText);
  const warned = warning.length === 0 ? '' : ` (${warning.length} with a warning)`;
  return [
    `${passed.length + warning.length} of ${counted(steps.length, 'step')} passed${warned}`,
    ...Object.entries(others).map(
      ([text, some = []]) => `${some.length} ${text.replace('violation', 'failed')}`,
    ),
  ].join(', ');
}

const unreachedNote = ({ id, why, isScenario }: StepResult): Finding => ({
  type: notTested,
  kind: 'note',
  summary: `the ${isScenario ? 'scenario' : 'step'} ${id} was not reached: ${why}`,
  entries: [],
});

const missWarning = ({ id, why }: StepResult): Finding => ({
  type: 'hit-nothing',
  title: id,
  kind: 'note',
  warning: true,
  summary: `step ${id} hit nothing: ${why}`,
  step: id,
  entries: [],
});
