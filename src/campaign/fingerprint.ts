/**
 * Computes fingerprints. A fingerprint identifies a kind of failure independently of any one run.
 * It consists of the verdict, the checker, the finding's type and its title, for example `invalid
 * linearizable not-linearizable stale read`. A finding about a service's request adds its scope:
 * `invalid explore lost-work orders: by order; missing orders; left stock; not acknowledged`.
 * Any other violation in a sweep adds the family of its fault: `[after power-loss]`.
 *
 * Users keep fingerprints in `--known` files, so a form that was once printed must keep matching.
 */
import { present } from '../core/data/present.ts';
import { followsCrash } from '../core/findings/distinct-findings.ts';
import { titleFromSummary, titleOf, unclassified } from '../core/findings/finding-title.ts';
import { unfinishedCheck } from '../core/findings/unfinished-check.ts';
import { isWarning, type CheckResult, type Finding } from '../core/findings/verdict.ts';
import { messageTitle } from '../core/text/log-message.ts';
import { visibleLine } from '../core/text/visible-text.ts';
import { isIgnored } from '../report/text/ignored-check.ts';
import type { VerdictFile } from '../store/verdict-file.ts';
import { formerContradiction } from './sweep-aliases.ts';

export interface FailureKind {
  readonly fingerprint: string;
  /** One sentence about its first occurrence in the run. */
  readonly summary: string;
  /** Its fingerprint in earlier versions, where that depends on the rest of the run. */
  readonly alias?: string;
  /** One for each of its finding's `formerTitles`. */
  readonly formerFingerprints?: readonly string[];
  /** The other families of faults in its step, any of which may have been enough. */
  readonly otherFaults?: readonly string[];
}

type BriefFinding = Pick<
  Finding,
  | 'type'
  | 'title'
  | 'formerTitles'
  | 'scope'
  | 'kind'
  | 'warning'
  | 'summary'
  | 'step'
  | 'faults'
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
      findings.filter(isWarning).map((each) => titledKind('warning', checker, each)),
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

/**
 * Derives a kind from the verdict's fields alone, for a run whose checks are unavailable: it
 * crashed, or an earlier version wrote its row.
 */
export function kindFromVerdict(
  run: VerdictFields & { readonly checker?: string; readonly finding?: string },
): FailureKind {
  const { verdict, summary, checker = 'run' } = run;
  if (verdict === 'error')
    return failureKind(summary, verdict, run.errorCode ?? 'harness', messageTitle(summary));
  const type = verdict === 'unknown' ? run.reason : (run.finding ?? run.kind);
  return failureKind(
    summary,
    verdict,
    checker,
    type ?? verdict,
    titleFromSummary(type ?? '', summary),
  );
}

/** The first word of a fingerprint: a verdict, `warning` or `unreached`. */
export const verdictIn = (fingerprint: string): string => fingerprint.split(' ', 1)[0]!;

/** Whether a fingerprint is an error. A crashed check counts as one, because it tested nothing. */
export const isErrorFingerprint = (fingerprint: string): boolean =>
  /^error |^unknown .* check-failed$/.test(fingerprint);

const scopedTitleOf = (finding: Omit<BriefFinding, 'kind'>): string =>
  finding.scope === undefined ? titleOf(finding) : `${titleOf(finding)}: ${finding.scope}`;

/** Whether the fingerprint names the guilty request. */
export const hasScope = ({ fingerprint }: Pick<FailureKind, 'fingerprint'>): boolean =>
  /^\w+ (explore|effects) .*: by .* acknowledged$/.test(fingerprint);

const faultSuffix = / \[after [^\]]+\]$/;

export const withoutFault = (fingerprint: string): string => fingerprint.replace(faultSuffix, '');

const withFault = (fingerprint: string, family: string): string =>
  normalFingerprint(`${withoutFault(fingerprint)} [after ${family}]`);

/** Whether the fingerprint names a cause, so that a line without one is too broad for it. */
export const hasCause = (kind: Pick<FailureKind, 'fingerprint'>): boolean =>
  hasScope(kind) || faultSuffix.test(kind.fingerprint);

/** The lines that excuse this failure, and no failure with another cause. */
export const exactNamesOf = ({ fingerprint, otherFaults = [] }: FailureKind): string[] => [
  fingerprint,
  ...otherFaults.map((family) => withFault(fingerprint, family)),
];

/**
 * The broader fingerprints that earlier versions gave this failure. `--known` still accepts them.
 */
export function aliasesOf(kind: FailureKind): string[] {
  const { fingerprint, summary, alias, formerFingerprints } = kind;
  // Earlier versions reported loops by other checkers.
  if (fingerprint.startsWith('invalid loops ')) {
    const checker = fingerprint.includes(' loops crash-loop ') ? 'unexpected-exits' : 'sweep';
    const moved = (each: string): string => each.replace(' loops ', ` ${checker} `);
    const former = { ...kind, fingerprint: moved(fingerprint) };
    const broader = [former.fingerprint, ...aliasesOf(former)].map(moved);
    return [...new Set([withoutFault(fingerprint), ...broader])].filter(
      (each) => each !== fingerprint,
    );
  }
  const anyFault = withoutFault(fingerprint);
  if (anyFault !== fingerprint) return [anyFault, ...aliasesOf({ ...kind, fingerprint: anyFault })];
  if (formerFingerprints !== undefined) return [...formerFingerprints];
  if (hasScope(kind)) {
    const broad = fingerprint.slice(0, fingerprint.lastIndexOf(': by '));
    return [broad, ...aliasesOf({ fingerprint: broad, summary })];
  }
  // Earlier versions reported a crash loop only as clients that did not recover.
  if (fingerprint.startsWith('invalid unexpected-exits crash-loop '))
    return ['', afterCrash].map((cause) => `invalid availability not-recovered${cause}`);
  // Earlier versions reported each reverted column as a lost update.
  const [, reverted] = /wrote back the old value of (\S+)$/.exec(summary) ?? [];
  if (reverted !== undefined) return [`${verdictIn(fingerprint)} explore lost-update ${reverted}`];
  const [untitled, type = ''] = typesWithTitles.exec(fingerprint) ?? [];
  // Without such a title, the only older form is the fingerprint without `afterCrash`.
  if (untitled === undefined)
    return fingerprint.endsWith(afterCrash) ? [fingerprint.slice(0, -afterCrash.length)] : [];
  // Earlier versions gave `not-linearizable` no title, and took the others' from the summary.
  const former = normalFingerprint(`${untitled} ${titleFromSummary(type, summary)}`);
  if (type !== 'not-linearizable') return [former];
  return alias === undefined ? [untitled] : [untitled, alias];
}

/**
 * Matches a fingerprint up to its title, for the finding types whose titles have changed between
 * versions. The group is the type.
 */
const typesWithTitles = /^invalid .+? (not-linearizable|log-pattern|unexpected-exit|leak)(?= )/;

/**
 * The suffix of the fingerprint of unavailability in a run where a node crashed. It keeps that
 * apart from a server that hangs, so that listing one in `--known` does not excuse the other.
 */
const afterCrash = ' after a crash';

/** Adds the title to a kind from an older row, which was written without one. */
export const withTitle = (kind: FailureKind): FailureKind =>
  kind.fingerprint.endsWith(' not-linearizable')
    ? failureKind(
        kind.summary,
        kind.fingerprint,
        titleFromSummary('not-linearizable', kind.summary),
      )
    : kind;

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
  if (verdict.verdict === 'unknown' || violations.length === 0)
    return [kindFromVerdict({ ...verdict, checker, summary })];
  // A check that found a violation but did not finish leaves a note. That becomes an `unknown`
  // kind, so that excusing the violation does not pass the unchecked rest of the history.
  const unfinished = findings.filter(({ type }) => type === unfinishedCheck);
  return [
    ...violations.map((finding) => kindOfFinding(checker, finding, run)),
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
  const cause = followsCrash(checker, finding, run?.checks ?? []) ? afterCrash : '';
  const title = scopedTitleOf(finding);
  const kind = withFaults(titledKind('invalid', checker, finding, cause), finding.faults);
  if (finding.type !== 'not-linearizable' || title === unclassified) return kind;
  const ofCheck = run?.checks.find((check) => check.checker === checker)?.findings ?? [];
  const alias = normalFingerprint(`invalid ${checker} ${finding.type} ${unclassified}`);
  return title === formerContradiction(ofCheck) ? { ...kind, alias } : kind;
}

function withFaults(
  kind: FailureKind,
  [family, ...otherFaults]: readonly string[] = [],
): FailureKind {
  if (family === undefined) return kind;
  return {
    ...kind,
    fingerprint: withFault(kind.fingerprint, family),
    ...(otherFaults.length > 0 && { otherFaults }),
  };
}

function titledKind(
  verdict: string,
  checker: string,
  finding: Omit<BriefFinding, 'kind'>,
  cause = '',
): FailureKind {
  const kindWith = (title: string): FailureKind =>
    failureKind(finding.summary, verdict, checker, finding.type, title, cause);
  const formerFingerprints = finding.formerTitles?.map((title) => kindWith(title).fingerprint);
  return { ...kindWith(scopedTitleOf(finding)), ...(formerFingerprints && { formerFingerprints }) };
}

const failureKind = (summary: string, ...words: readonly string[]): FailureKind => ({
  fingerprint: normalFingerprint(words.join(' ')),
  summary,
});
