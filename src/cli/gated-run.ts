/**
 * Applies `--known` and `--fail-on` to one run of `dsp test`. The two flags make up the
 * `FailurePolicy` of a gate, which excuses some failures so that they do not fail the command.
 */
import {
  failureKindsOf,
  kindOfFinding,
  type FailureKind,
  warningsOf,
} from '../campaign/fingerprint.ts';
import type { GroupedRun } from '../campaign/groups.ts';
import { fails, runFails, type FailurePolicy } from '../campaign/policy.ts';
import type { Plan } from '../core/model/plan.ts';
import type { Finding } from '../core/findings/verdict.ts';
import { runName } from '../report/text/judged-run.ts';
import type { VerdictFile } from '../store/verdict-file.ts';

export interface GatedRun {
  readonly run: GroupedRun;
  readonly hasFailed: boolean;
  /** The first violation that fails the gate. It is set only if the run also has excused ones. */
  readonly newFinding: Finding | undefined;
  /** The policy by which `junit.xml` may excuse failures. */
  readonly junitPolicy: FailurePolicy | undefined;
}

/**
 * Decides whether the run fails under the policy, and which finding to show for it.
 *
 * `stoppedBy` is the violation that ended the load early. The final check of the whole history may
 * classify it as another, known failure. The run must fail anyway, because most of its load never
 * ran.
 */
export function gatedRun(
  plan: Plan,
  verdict: VerdictFile,
  policy: FailurePolicy | undefined,
  stoppedBy?: FailureKind,
): GatedRun {
  const run = {
    ...verdict,
    cell: runName(plan),
    failureKinds: failureKindsOf(verdict),
    warnings: warningsOf(verdict),
  };
  const hasFailed = runFails(run, policy);
  if (policy !== undefined && stoppedBy !== undefined && !hasFailed) {
    const failureKinds = [...run.failureKinds, stoppedBy];
    const stopped = { ...run, verdict: 'invalid' as const, failureKinds };
    return { run: stopped, hasFailed: true, newFinding: undefined, junitPolicy: undefined };
  }
  const violations = verdict.checks.flatMap(({ checker, findings }) =>
    findings
      .filter(({ kind }) => kind !== 'note')
      .map((finding) => ({
        finding,
        isNew: fails(kindOfFinding(checker, finding, verdict), policy),
      })),
  );
  const newFindings = violations.filter(({ isNew }) => isNew).map(({ finding }) => finding);
  // Prefer a safety violation, then a crash, which is more informative than the client timeouts
  // that it caused.
  const first =
    newFindings.find(({ kind }) => kind === 'safety') ??
    newFindings.find(({ type }) => type === 'unexpected-exit') ??
    newFindings[0];
  const newFinding = newFindings.length < violations.length ? first : undefined;
  return { run, hasFailed, newFinding, junitPolicy: policy };
}
