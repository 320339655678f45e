/**
 * Relates the findings of the monitors to the trials of an exploration. A crash that a trial has
 * reproduced is reported by that trial alone, and any other finding names the trial of its time.
 *
 * That takes two passes. Only the judge has the trials, and it sees one check at a time.
 */
import { fields } from '../../src/core/data/fields.ts';
import { exploreDetailsOf } from '../../src/core/findings/explore.ts';
import { verdictOf } from '../../src/core/findings/grades.ts';
import type { CheckResult, Finding } from '../../src/core/findings/verdict.ts';
import { marksIn } from '../../src/core/history/entry-columns.ts';
import type { Entry, History } from '../../src/core/history/entry.ts';
import { isCoveredCrash, type Subject, type Trial } from '../../src/core/model/explore.ts';
import type { CheckInput } from '../../src/core/seams/checker.ts';
import { exitOf, isCoveredExit, nodeExited } from '../exit-marks.ts';
import { circumstanceOf } from './circumstance.ts';
import { exploreMarksIn } from './marks.ts';

/** A trial is recorded when it ends, so it covers the time since the mark before it. */
interface RecordedTrial {
  readonly index: number;
  readonly subject: Subject;
  readonly trial: Trial;
}

/** `details.inTrial` of a monitor's finding. */
interface InTrial {
  readonly subject: string;
  readonly when: string;
  /** The finding is about exits that the trials have seen, and not about a line of a log. */
  readonly crash?: 'covered' | 'fatal';
}

/** Notes the trial in each finding about exits or a line of a log. Other runs keep their result. */
export function withTrials(result: CheckResult, { history, logs }: CheckInput): CheckResult {
  const marks = result.findings.length === 0 ? [] : marksIn(history);
  const ofExploration = marks.filter(({ f }) => f.startsWith('explore-'));
  if (ofExploration.length === 0) return result;
  const trials = trialsIn(history);
  const exits = marks.filter(({ f }) => f === nodeExited);
  const ofExits = ({ entries }: Finding): InTrial | undefined => {
    const all = entries.map((index) => {
      const exit = exits.find((each) => each.index === index);
      return exit && trialOfExit(exit, trials);
    });
    return all.includes(undefined) ? undefined : all[0];
  };
  const ofLine = ({ details }: Finding): InTrial | undefined => {
    const { node, file, line } = fields(details);
    const log = logs?.().find((each) => each.node === node && each.file === file);
    const atNs = (log?.timeOf?.(Number(line)) ?? NaN) - history.header.originNs;
    const next = ofExploration.find(({ timeNs }) => timeNs >= atNs);
    const recorded = trials.find(({ index }) => index === next?.index);
    return recorded && describe(recorded);
  };
  const withTrial = (finding: Finding): Finding => {
    const inTrial = ofExits(finding) ?? ofLine(finding);
    return inTrial ? { ...finding, details: { ...fields(finding.details), inTrial } } : finding;
  };
  return { ...result, findings: result.findings.map(withTrial) };
}

function trialsIn(history: History): RecordedTrial[] {
  const trials: RecordedTrial[] = [];
  let subject: Subject | undefined;
  for (const mark of exploreMarksIn(history)) {
    if (mark.f === 'explore-subject') subject = mark.value.subject;
    if (mark.f === 'explore-trial' && subject !== undefined)
      trials.push({ index: mark.index, subject, trial: mark.value });
  }
  return trials;
}

const describe = ({ subject, trial }: RecordedTrial): InTrial => ({
  subject: subject.id,
  when: circumstanceOf(subject, trial),
});

/** Undefined for an exit between trials, which the next trial has not seen. */
function trialOfExit(exit: Entry, trials: readonly RecordedTrial[]): InTrial | undefined {
  const next = trials.find(({ index }) => index > exit.index);
  const crash = next?.trial.observed.crash ?? next?.trial.again?.crash;
  const isCovered = isCoveredExit(exit);
  if (!crash?.startsWith(`${exitOf(exit).node} `) || isCoveredCrash(crash) !== isCovered)
    return undefined;
  return { ...describe(next!), crash: isCovered ? 'covered' : 'fatal' };
}

const inTrialOf = ({ details }: Finding): InTrial | undefined =>
  fields(details)['inTrial'] as InTrial | undefined;

/** Leaves one finding for each crash or logged message, however many trials have caused it. */
export function withOneFindingPerCause(checks: readonly CheckResult[]): CheckResult[] {
  const all = checks.flatMap(({ findings }) => findings);
  const crashes = all.filter((each) => each.type === 'crash' && exploreDetailsOf(each));
  const isReported = (finding: Finding): boolean => crashes.some((each) => reports(each, finding));
  // A panic or a failed assertion is a violation of safety, which only the logs show.
  const withGrade = (finding: Finding): Finding =>
    crashes.includes(finding) &&
    all.some((each) => each.kind === 'safety' && reports(finding, each))
      ? { ...finding, kind: 'safety' }
      : finding;
  // A service that stays down may keep exiting at its start, which is then the cause.
  const isDown = all.some(({ type }) => type === 'not-restarted');
  const loop = all.find(({ type, kind }) => isDown && type === 'crash-loop' && kind !== 'note');
  const withCause = (finding: Finding): Finding =>
    loop && finding.type === 'not-restarted'
      ? { ...finding, summary: `${finding.summary}; ${loop.summary}` }
      : finding;
  return checks.map((check) => {
    if (check.checker === 'explore')
      return withFindings(check, check.findings.map(withGrade).map(withCause));
    if (!check.findings.some((each) => each === loop || inTrialOf(each))) return check;
    const kept = check.findings.filter((each) => each !== loop && !isReported(each));
    const causes = Map.groupBy(kept, ({ kind, type, title }) => `${kind} ${type} ${title}`);
    const findings = Array.from(causes.values(), (same) => named(same.find(inTrialOf) ?? same[0]!));
    const summary = findings[0]?.summary ?? 'the trials report each exit of a node';
    return { ...withFindings(check, findings), summary };
  });
}

/** A warning about a crash that the restart policy covers does not stand for any other crash. */
function reports(crash: Finding, other: Finding): boolean {
  const inTrial = inTrialOf(other);
  if (inTrial?.crash === undefined || exploreDetailsOf(crash)!.subject.id !== inTrial.subject)
    return false;
  return crash.kind !== 'note' || (inTrial.crash === 'covered' && other.kind !== 'safety');
}

function named(finding: Finding): Finding {
  const inTrial = inTrialOf(finding);
  if (inTrial === undefined) return finding;
  const summary = `${finding.summary}; that was in a trial of ${inTrial.subject}, ${inTrial.when}`;
  return { ...finding, summary };
}

/** A check that has not finished keeps its verdict. */
const withFindings = (check: CheckResult, findings: readonly Finding[]): CheckResult => ({
  ...check,
  findings,
  verdict: check.verdict.verdict === 'invalid' ? verdictOf(findings) : check.verdict,
});
