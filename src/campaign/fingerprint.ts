/**
 * A fingerprint names a kind of failure without the values of one run: the verdict, the checker,
 * the type of the finding and its title: `invalid linearizable not-linearizable stale read`.
 * Users keep fingerprints in files, so a form that was once printed must keep matching.
 */
import { titleFromSummary, titleOf } from '../core/findings/finding-title.ts';
import { messageTitle } from '../core/text/log-message.ts';
import { unfinishedCheck } from '../core/findings/unfinished-check.ts';
import { type CheckResult, type Finding, isWarning } from '../core/findings/verdict.ts';
import { visibleLine } from '../core/text/visible-text.ts';
import { isIgnored } from '../report/text/ignored-check.ts';
import type { VerdictFile } from '../store/verdict-file.ts';

export interface FailureKind {
  readonly fingerprint: string;
  /** One sentence about its first occurrence in the run. */
  readonly summary: string;
}

type BriefFinding = Pick<Finding, 'type' | 'title' | 'kind' | 'warning' | 'summary'>;
type Words = Pick<VerdictFile, 'verdict' | 'kind' | 'reason' | 'errorCode' | 'summary'>;

interface BriefCheck extends Pick<
  CheckResult,
  'checker' | 'verdict' | 'summary' | 'notApplicable'
> {
  readonly findings?: readonly BriefFinding[];
}

interface Judged extends Words, Pick<VerdictFile, 'error'> {
  readonly checks: readonly BriefCheck[];
}

/** Every kind in a run, not only the gravest: a known failure must not hide a new one. */
export function failureKindsOf(run: Judged): FailureKind[] {
  if (run.verdict === 'valid') return [];
  if (run.verdict === 'error') return [kindFromWords(run)];
  const kinds = run.checks
    .filter((check) => !isIgnored(run, check))
    .flatMap((check) => kindsOfCheck(check, run));
  if (!kinds.some(({ fingerprint }) => verdictIn(fingerprint) === run.verdict))
    kinds.unshift(kindFromWords(run));
  if (run.error !== undefined)
    kinds.push(kindFromWords({ ...run, verdict: 'error', summary: run.error }));
  return distinct(kinds);
}

/** A run of any verdict may have warnings. */
export const warningsOf = ({ checks }: Pick<Judged, 'checks'>): FailureKind[] =>
  distinct(
    checks.flatMap(({ checker, findings = [] }) =>
      findings
        .filter(isWarning)
        .map((each) => named(each.summary, 'warning', checker, each.type, titleOf(each))),
    ),
  );

export const isWarningKind = ({ fingerprint }: Pick<FailureKind, 'fingerprint'>): boolean =>
  verdictIn(fingerprint) === 'warning';

function distinct(kinds: readonly FailureKind[]): FailureKind[] {
  const same = Map.groupBy(kinds, ({ fingerprint }) => fingerprint);
  return Array.from(same.values(), ([first]) => first!);
}

/** For a run whose checks are not known: it was lost, or an earlier version wrote its row. */
export function kindFromWords(
  run: Words & { readonly checker?: string; readonly finding?: string },
): FailureKind {
  const { verdict, summary, checker = 'run' } = run;
  if (verdict === 'error')
    return named(summary, verdict, run.errorCode ?? 'harness', messageTitle(summary));
  const type = verdict === 'unknown' ? run.reason : (run.finding ?? run.kind);
  return named(summary, verdict, checker, type ?? verdict, titleFromSummary(type ?? '', summary));
}

export const verdictIn = (fingerprint: string): string => fingerprint.split(' ', 1)[0]!;

/** A check that crashed has tested nothing, like a run that did. */
export const isError = (fingerprint: string): boolean =>
  /^error |^unknown .* check-failed$/.test(fingerprint);

/** The wider fingerprints that earlier versions gave this failure, which still excuse it. */
export function aliasesOf({ fingerprint, summary }: FailureKind): string[] {
  const [untitled, type = ''] = typesWithTitles.exec(fingerprint) ?? [];
  if (untitled === undefined)
    return fingerprint.endsWith(afterCrash) ? [fingerprint.slice(0, -afterCrash.length)] : [];
  const former = normalFingerprint(`${untitled} ${titleFromSummary(type, summary)}`);
  return type === 'not-linearizable' ? [untitled] : [former];
}

const typesWithTitles = /^invalid .+? (not-linearizable|log-pattern|unexpected-exit|leak)(?= )/;

/** A crash leaves clients without a server. Excusing that must not excuse a server that hangs. */
const afterCrash = ' after a crash';

/** Completes a kind from a row that was written without titles. */
export const titled = (kind: FailureKind): FailureKind =>
  kind.fingerprint.endsWith(' not-linearizable')
    ? named(kind.summary, kind.fingerprint, titleFromSummary('not-linearizable', kind.summary))
    : kind;

export const normalFingerprint = (text: string): string =>
  visibleLine(text.trim().replaceAll(/\s+/g, ' '));

export function kindsOfCheck(check: BriefCheck, run: Pick<Judged, 'checks'>): FailureKind[] {
  const { checker, verdict, summary, findings = [] } = check;
  if (verdict.verdict === 'valid') return [];
  const violations = findings.filter(({ kind }) => kind !== 'note');
  if (verdict.verdict === 'unknown' || violations.length === 0)
    return [kindFromWords({ ...verdict, checker, summary })];
  const unfinished = findings.filter(({ type }) => type === unfinishedCheck);
  return [
    ...violations.map((finding) => kindOfFinding(checker, finding, run)),
    ...unfinished.map((note) => named(note.summary, 'unknown', checker, titleOf(note))),
  ];
}

/** `run` is absent while the load lasts. */
export function kindOfFinding(
  checker: string,
  finding: Omit<BriefFinding, 'kind'>,
  run?: Pick<Judged, 'checks'>,
): FailureKind {
  const hasCrash = ({ findings = [] }: BriefCheck) =>
    findings.some(({ type }) => type === 'unexpected-exit' || type === 'restarted-exit');
  const cause = checker === 'availability' && run?.checks.some(hasCrash) ? afterCrash : '';
  return named(finding.summary, 'invalid', checker, finding.type, titleOf(finding), cause);
}

const named = (summary: string, ...words: readonly string[]): FailureKind => ({
  fingerprint: normalFingerprint(words.join(' ')),
  summary,
});
