/**
 * Computes fingerprints. A fingerprint identifies a kind of failure independently of any one run.
 * It consists of the verdict, the checker, the finding's type and its title, for example `invalid
 * linearizable not-linearizable stale read`. A finding about a service's request adds its scope:
 * `invalid explore lost-work orders: by order; missing orders; left stock; not acknowledged`.
 * Any other violation adds its cause, if that is known: `[after power-loss]`, `[with two writers]`.
 *
 * A line of `--known` accepts one fingerprint. A broader line accepts nothing, because it may have
 * been written for another bug; the gate prints what replaces it.
 */
import { present } from '../core/data/present.ts';
import { followsCrash } from '../core/findings/distinct-findings.ts';
import { afterFault, causeOf, clusterStateTexts } from '../core/findings/finding-cause.ts';
import { titleOf } from '../core/findings/finding-title.ts';
import { unfinishedCheck } from '../core/findings/unfinished-check.ts';
import { isWarning, type CheckResult, type Finding } from '../core/findings/verdict.ts';
import { messageTitle } from '../core/text/log-message.ts';
import { visibleLine } from '../core/text/visible-text.ts';
import { isIgnored } from '../report/text/ignored-check.ts';
import type { VerdictFile } from '../store/verdict-file.ts';

export interface FailureKind {
  readonly fingerprint: string;
  /** One sentence about its first occurrence in the run. */
  readonly summary: string;
  /** The other families of faults in its step, any of which may have been enough. */
  readonly otherFaults?: readonly string[];
}

export type BriefFinding = Pick<
  Finding,
  | 'type'
  | 'title'
  | 'scope'
  | 'kind'
  | 'warning'
  | 'undecided'
  | 'summary'
  | 'step'
  | 'faults'
  | 'clusterState'
  | 'cluster'
>;
type VerdictFields = Pick<VerdictFile, 'verdict' | 'kind' | 'reason' | 'errorCode' | 'summary'>;

interface BriefCheck extends Pick<
  CheckResult,
  'checker' | 'verdict' | 'summary' | 'notApplicable'
> {
  readonly findings?: readonly BriefFinding[];
}

/** The parts of a run's verdict that fingerprints are made from. */
interface JudgedRun extends VerdictFields, Pick<VerdictFile, 'error'> {
  readonly checks: readonly BriefCheck[];
}

/**
 * Lists every kind of failure in a run, not only the most severe, so that a known one cannot hide a
 * new one.
 */
export function failureKindsOf(run: JudgedRun): FailureKind[] {
  if (run.verdict === 'valid') return [];
  if (run.verdict === 'error') return [kindFromVerdict(run)];
  const kinds = run.checks
    .filter((check) => !isIgnored(run, check))
    .flatMap((check) => kindsOfCheck(check, run));
  // If no check accounts for the run's verdict, the verdict itself becomes a kind.
  if (!kinds.some(({ fingerprint }) => verdictIn(fingerprint) === run.verdict))
    kinds.unshift(kindFromVerdict(run));
  // The run also had an error, although that did not decide its verdict.
  if (run.error !== undefined)
    kinds.push(kindFromVerdict({ ...run, verdict: 'error', summary: run.error }));
  return distinct(kinds);
}

/** The warnings of a run, which it may have with any verdict. */
export const warningsOf = ({ checks }: Pick<JudgedRun, 'checks'>): FailureKind[] =>
  distinct(
    checks.flatMap(({ checker, findings = [] }) =>
      findings
        .filter((each) => isWarning(each) && !each.undecided)
        .map((each) => titledKind('warning', checker, each)),
    ),
  );

export const isWarningKind = ({ fingerprint }: Pick<FailureKind, 'fingerprint'>): boolean =>
  verdictIn(fingerprint) === 'warning';

function distinct(kinds: readonly FailureKind[]): FailureKind[] {
  const same = Map.groupBy(kinds, ({ fingerprint }) => fingerprint);
  return Array.from(same.values(), ([first, ...later]) => {
    // Another fault explains the kind only if it was present each time.
    const otherFaults = first!.otherFaults?.filter((family) =>
      later.every((kind) => kind.otherFaults?.includes(family)),
    );
    return { ...first!, ...present({ otherFaults }) };
  });
}

/** Derives a kind from the verdict's fields alone, for a run whose checks are unavailable. */
export function kindFromVerdict(
  run: VerdictFields & { readonly checker?: string; readonly finding?: string },
): FailureKind {
  const { verdict, summary, checker = 'run' } = run;
  if (verdict === 'error')
    return failureKind(summary, verdict, run.errorCode ?? 'harness', messageTitle(summary));
  const type = verdict === 'unknown' ? run.reason : (run.finding ?? run.kind);
  return failureKind(summary, verdict, checker, type ?? verdict);
}

/** The first word of a fingerprint: a verdict, `warning` or `unreached`. */
export const verdictIn = (fingerprint: string): string => fingerprint.split(' ', 1)[0]!;

/** Whether a fingerprint is an error. A crashed check counts as one, because it tested nothing. */
export const isErrorFingerprint = (fingerprint: string): boolean =>
  /^error |^unknown .* check-failed$/.test(fingerprint);

const scopedTitleOf = (finding: Omit<BriefFinding, 'kind'>): string =>
  finding.scope === undefined ? titleOf(finding) : `${titleOf(finding)}: ${finding.scope}`;

const faultSuffix = / \[after [^\]]+\]$/;
const stateSuffix = new RegExp(` \\[(${Object.values(clusterStateTexts).join('|')})\\]$`);

export const withoutFault = (fingerprint: string): string => fingerprint.replace(faultSuffix, '');

export const withoutCause = (fingerprint: string): string =>
  withoutFault(fingerprint).replace(stateSuffix, '');

const withCause = (fingerprint: string, cause: string | undefined): string =>
  cause === undefined ? fingerprint : normalFingerprint(`${withoutCause(fingerprint)} [${cause}]`);

/** The lines that excuse this failure. Only a user writes `[after any]`. */
export function namesOf(kind: FailureKind): string[] {
  const { fingerprint, otherFaults = [] } = kind;
  if (stateSuffix.test(fingerprint)) return [fingerprint];
  const families = [...otherFaults, 'any'];
  const afterFaults = families.map((family) => withCause(fingerprint, afterFault(family)));
  return [fingerprint, ...afterFaults];
}

/**
 * Whether a line that excuses nothing may have been written for this failure: it lacks the end of
 * the fingerprint, names another checker, or takes it for a warning. A line for another fault is
 * about another bug.
 */
export function mayStandFor(line: string, { fingerprint }: FailureKind): boolean {
  const verdict = verdictIn(fingerprint);
  if (verdictIn(line) !== 'warning' && (verdict !== 'invalid' || verdictIn(line) !== verdict))
    return false;
  const [fault, ownFault] = [line, fingerprint].map((text) => faultSuffix.exec(text)?.[0]);
  const isOtherCause = fault !== undefined && ownFault !== undefined && fault !== ownFault;
  if (stateSuffix.test(line) || isOtherCause) return false;
  const typeAndTitleIn = (text: string): string => withoutCause(text).split(' ').slice(2).join(' ');
  const [broad, whole] = [typeAndTitleIn(line), typeAndTitleIn(fingerprint)];
  return whole === broad || whole.startsWith(`${broad} `) || whole.startsWith(`${broad}:`);
}

/**
 * The suffix of the fingerprint of unavailability in a run where a node crashed. It keeps that
 * apart from a server that hangs, so that listing one in `--known` does not excuse the other.
 */
const afterCrash = ' after a crash';

/** Collapses white space and escapes invisible characters, so that the text is one line. */
export const normalFingerprint = (text: string): string =>
  visibleLine(text.trim().replaceAll(/\s+/g, ' '));

/** The kinds of failure of one check: one for each violation, or else one for its verdict. */
export function kindsOfCheck(check: BriefCheck, run: Pick<JudgedRun, 'checks'>): FailureKind[] {
  const { checker, verdict, summary, findings = [] } = check;
  if (verdict.verdict === 'valid') return [];
  // A crash has a kind of its own, and explains why the final reads got no response.
  const isUndecided = verdict.verdict === 'unknown' && verdict.reason === 'undecided';
  if (
    isUndecided &&
    followsCrash(
      checker,
      {},
      run.checks.filter((each) => each.verdict.verdict === 'invalid'),
    )
  )
    return [];
  const violations = findings.filter(({ kind }) => kind !== 'note');
  const doubts = findings
    .filter(({ undecided }) => undecided)
    .map((finding) => titledKind('unknown', checker, finding));
  if (isUndecided && doubts.length > 0) return doubts;
  if (verdict.verdict === 'unknown' || violations.length === 0)
    return [kindFromVerdict({ ...verdict, checker, summary }), ...doubts];
  // A check that found a violation but did not finish leaves a note. That becomes an `unknown`
  // kind, so that excusing the violation does not pass the unchecked rest of the history.
  const unfinished = findings.filter(({ type }) => type === unfinishedCheck);
  return [
    ...violations.map((finding) => kindOfFinding(checker, finding, run)),
    ...doubts,
    ...unfinished.map((note) => failureKind(note.summary, 'unknown', checker, titleOf(note))),
  ];
}

/**
 * The kind of failure of one violation. `run` is undefined for a finding that is reported while the
 * load is still running.
 */
export function kindOfFinding(
  checker: string,
  finding: Omit<BriefFinding, 'kind'>,
  run?: Pick<JudgedRun, 'checks'>,
): FailureKind {
  const isAfterCrash = followsCrash(checker, finding, run?.checks ?? []);
  const kind = titledKind('invalid', checker, finding, isAfterCrash ? afterCrash : '');
  const { faults = [], clusterState } = finding;
  return {
    fingerprint: withCause(kind.fingerprint, causeOf(finding, isAfterCrash)),
    summary: kind.summary,
    ...(clusterState === undefined && faults.length > 1 && { otherFaults: faults.slice(1) }),
  };
}

const titledKind = (
  verdict: string,
  checker: string,
  finding: Omit<BriefFinding, 'kind'>,
  suffix = '',
): FailureKind =>
  failureKind(finding.summary, verdict, checker, finding.type, scopedTitleOf(finding), suffix);

const failureKind = (summary: string, ...words: readonly string[]): FailureKind => ({
  fingerprint: normalFingerprint(words.join(' ')),
  summary,
});
