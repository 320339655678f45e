/** Lists each kind of violation and warning of a sweep once, with all steps that showed it. */
import { causeOf } from './finding-cause.ts';
import { signatureOf } from './finding-title.ts';
import { type CheckResult, type Finding, severityOf } from './verdict.ts';

interface CrashSource {
  readonly findings?: readonly Pick<Finding, 'type' | 'cluster'>[];
}

/** Unavailability is another kind of failure if a node of the same cluster has crashed. */
export const followsCrash = (
  checker: string | undefined,
  { cluster }: Pick<Finding, 'cluster'>,
  checks: readonly CrashSource[],
): boolean =>
  checker === 'availability' &&
  checks.some(({ findings = [] }) =>
    findings.some((each) => each.cluster === cluster && crashTypes.has(each.type)),
  );

const crashTypes = new Set(['unexpected-exit', 'restarted-exit']);

/** After redaction, a run's findings are copies of those in its checks. This is equal for both. */
export const identityOf = (finding: Finding): string =>
  `${finding.cluster} ${signatureOf(finding)} ${finding.summary}`;

export const stepsShowing = ({ step, steps }: Pick<Finding, 'step' | 'steps'>): readonly string[] =>
  steps ?? (step === undefined ? [] : [step]);

/** Keeps the first finding of each fingerprint, and the first note of each text. */
export function distinctFindings(
  findings: readonly Finding[],
  checks: readonly CheckResult[],
): Finding[] {
  const checkers = new Map(
    checks.flatMap((check) => check.findings.map((each) => [identityOf(each), check.checker])),
  );
  const kindOf = (finding: Finding): string => {
    const severity = severityOf(finding);
    if (severity === 'note') return `${finding.type} ${finding.summary}`;
    const checker = checkers.get(identityOf(finding));
    const isAfterCrash = severity !== 'warning' && followsCrash(checker, finding, checks);
    return [
      severity,
      checker,
      isAfterCrash,
      signatureOf(finding),
      causeOf(finding, isAfterCrash),
    ].join(' ');
  };
  return Array.from(Map.groupBy(findings, kindOf).values(), (same) => {
    const first = same[0]!;
    const steps = [...new Set(same.flatMap(stepsShowing))];
    return steps.some((step) => step !== first.step) ? { ...first, steps } : first;
  });
}
