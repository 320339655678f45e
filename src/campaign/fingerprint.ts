/**
 * A fingerprint names a kind of failure without the values of one run: the verdict, the checker,
 * the type of the finding and its title: `invalid linearizable not-linearizable stale read`.
 * Users keep fingerprints in files, so their form must stay the same.
 */
import type { CheckResult, Finding } from '../core/verdict.ts';
import { visibleLine } from '../core/visible-text.ts';
import { isIgnored } from '../gate/ignored-check.ts';
import type { VerdictFile } from '../store/verdict-file.ts';

export interface FailureKind {
  readonly fingerprint: string;
  /** One sentence about its first occurrence in the run. */
  readonly summary: string;
}

type BriefFinding = Pick<Finding, 'type' | 'kind' | 'summary'>;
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
  const kinds = run.checks.filter((check) => !isIgnored(run, check)).flatMap(kindsOfCheck);
  if (!kinds.some(({ fingerprint }) => verdictIn(fingerprint) === run.verdict))
    kinds.unshift(kindFromWords(run));
  if (run.error !== undefined)
    kinds.push(kindFromWords({ ...run, verdict: 'error', summary: run.error }));
  const same = Map.groupBy(kinds, ({ fingerprint }) => fingerprint);
  return Array.from(same.values(), ([first]) => first!);
}

/** For a run whose checks are not known: it was lost, or an earlier version wrote its row. */
export function kindFromWords(
  run: Words & { readonly checker?: string; readonly finding?: string },
): FailureKind {
  const { verdict, summary, checker = 'run' } = run;
  if (verdict === 'error')
    return named(summary, verdict, run.errorCode ?? 'harness', withoutValues(summary));
  const type = verdict === 'unknown' ? run.reason : (run.finding ?? run.kind);
  return named(summary, verdict, checker, type ?? verdict, titleOf(type, summary));
}

export const verdictIn = (fingerprint: string): string => fingerprint.split(' ', 1)[0]!;

/** The line of `--known` that covers every title of a checker's `not-linearizable`. */
export const untitled = (fingerprint: string): string =>
  /^invalid .+ not-linearizable(?= )/.exec(fingerprint)?.[0] ?? fingerprint;

/** Completes a kind from a row that was written without titles. */
export const titled = (kind: FailureKind): FailureKind =>
  kind.fingerprint.endsWith(' not-linearizable')
    ? named(kind.summary, kind.fingerprint, titleOf('not-linearizable', kind.summary))
    : kind;

export const normalFingerprint = (text: string): string =>
  visibleLine(text.trim().replaceAll(/\s+/g, ' '));

export function kindsOfCheck({
  checker,
  verdict,
  summary,
  findings = [],
}: BriefCheck): FailureKind[] {
  if (verdict.verdict === 'valid') return [];
  const violations = findings.filter(({ kind }) => kind !== 'note');
  if (verdict.verdict === 'unknown' || violations.length === 0)
    return [kindFromWords({ ...verdict, checker, summary })];
  return violations.map((each) =>
    kindFromWords({ verdict: 'invalid', checker, finding: each.type, summary: each.summary }),
  );
}

const named = (summary: string, ...words: readonly string[]): FailureKind => ({
  fingerprint: normalFingerprint(words.join(' ')),
  summary,
});

/** Most types are their own title. These three cover any crash, log line and wrong answer. */
function titleOf(type: string | undefined, summary: string): string {
  if (type === 'not-linearizable') return anomalies.exec(summary)?.[0] ?? 'contradiction';
  return type === 'log-pattern' || type === 'unexpected-exit'
    ? withoutValues(summary.slice(summary.indexOf(': ') + 1).split(';', 1)[0]!)
    : '';
}

/** A closed list, because keys and values may be any words. */
const anomalies = /^(stale read|lost update|impossible (read|update))/;

const titleLengthMax = 200;

/** Words with digits are times, ids and addresses, which differ from run to run. */
const withoutValues = (text: string): string =>
  text.replaceAll(/[\w.-]+/g, (word) => (/\d/.test(word) ? '_' : word)).slice(0, titleLengthMax);
