/**
 * Relates the findings of the monitors to the trials of an exploration. A crash that a trial has
 * reproduced is reported by that trial alone, and any other finding names the trial of its time.
 */
import { fields } from '../../src/core/data/fields.ts';
import { exploreDetailsOf } from '../../src/core/findings/explore.ts';
import { verdictOf } from '../../src/core/findings/grades.ts';
import type { CheckResult, Finding } from '../../src/core/findings/verdict.ts';
import { marksIn } from '../../src/core/history/entry-columns.ts';
import type { Entry } from '../../src/core/history/entry.ts';
import { isCoveredCrash, type Subject, type Trial } from '../../src/core/model/explore.ts';
import type { CheckInput } from '../../src/core/seams/checker.ts';
import { exitOf, isCoveredExit, nodeExited } from '../exit-marks.ts';
import { circumstanceOf } from './circumstance.ts';
import { exploreMarksAmong } from './marks.ts';

/** A trial is recorded when it ends, so it covers the time since the mark before it. */
interface RecordedTrial {
  readonly index: number;
  readonly subject: Subject;
  readonly trial: Trial;
}

/** Adds the trial to each finding about a line of a log. Other runs keep their result. */
export function withTrialsOfLines(result: CheckResult, { history, logs }: CheckInput): CheckResult {
  if (result.findings.length === 0) return result;
  const marks = marksIn(history).filter(({ f }) => f.startsWith('explore-'));
  if (marks.length === 0) return result;
  const trials = trialsIn(marks);
  const findings = result.findings.map((finding) => {
    const { node, file, line } = fields(finding.details);
    const log = logs?.().find((each) => each.node === node && each.file === file);
    const atNs = (log?.timeOf?.(Number(line)) ?? NaN) - history.header.originNs;
    const next = marks.find(({ timeNs }) => timeNs >= atNs);
    const recorded = trials.find(({ index }) => index === next?.index);
    return recorded ? inTrial(finding, recorded) : finding;
  });
  const headline = findings[result.findings.findIndex((each) => each.summary === result.summary)];
  return { ...result, findings, summary: headline?.summary ?? result.summary };
}

/** Removes the findings about exits that the exploration's own findings report. */
export function withOneFindingPerTrialCrash(
  checks: readonly CheckResult[],
  marks: readonly Entry[],
): CheckResult[] {
  const exits = marks.filter(({ f }) => f === nodeExited);
  const trials = exits.length === 0 ? [] : trialsIn(marks);
  const trialsByExit = new Map(exits.map((exit) => [exit.index, trialOfExit(exit, trials)]));
  const crashes = checks
    .filter(({ checker }) => checker === 'explore')
    .flatMap(({ findings }) => findings.filter(({ type }) => type === 'crash'));
  const isReported = (index: number): boolean => {
    const recorded = trialsByExit.get(index);
    return recorded !== undefined && crashes.some((each) => reports(each, recorded));
  };
  return checks.map((check) => {
    if (!check.findings.some(({ entries }) => trialsByExit.get(entries[0]!))) return check;
    // A failed assertion is a violation of safety, which a trial's crash does not report.
    const findings = check.findings
      .filter(
        ({ kind, entries }) =>
          kind === 'safety' || entries.length === 0 || !entries.every(isReported),
      )
      .map((finding) => {
        const recorded = trialsByExit.get(finding.entries[0]!);
        return recorded ? inTrial(finding, recorded) : finding;
      });
    const summary = findings[0]?.summary ?? 'the trials report each exit of a node';
    const verdict = check.verdict.verdict === 'invalid' ? verdictOf(findings) : check.verdict;
    return { ...check, findings, summary, verdict };
  });
}

function trialsIn(marks: readonly Entry[]): RecordedTrial[] {
  const trials: RecordedTrial[] = [];
  let subject: Subject | undefined;
  for (const mark of exploreMarksAmong(marks)) {
    if (mark.f === 'explore-subject') subject = mark.value.subject;
    if (mark.f === 'explore-trial' && subject !== undefined)
      trials.push({ index: mark.index, subject, trial: mark.value });
  }
  return trials;
}

const crashOf = ({ observed, again }: Trial): string | undefined => observed.crash ?? again?.crash;

/** Undefined for an exit between trials, which the next trial has not seen. */
function trialOfExit(exit: Entry, trials: readonly RecordedTrial[]): RecordedTrial | undefined {
  const next = trials.find(({ index }) => index > exit.index);
  const crash = next && crashOf(next.trial);
  const isSameExit =
    crash?.startsWith(`${exitOf(exit).node} `) && isCoveredCrash(crash) === isCoveredExit(exit);
  return isSameExit ? next : undefined;
}

/** A warning about a crash that the restart policy covers does not stand for any other crash. */
const reports = (crash: Finding, { subject, trial }: RecordedTrial): boolean =>
  exploreDetailsOf(crash)?.subject.id === subject.id &&
  (crash.kind !== 'note' || isCoveredCrash(crashOf(trial)));

const inTrial = (finding: Finding, { subject, trial }: RecordedTrial): Finding => ({
  ...finding,
  summary: `${finding.summary}; that was in a trial of ${subject.id}, ${circumstanceOf(subject, trial)}`,
});
