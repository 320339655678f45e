/** Gives each violation of a sweep the families of the faults that caused it. */
import { faultFamiliesIn, isOfDisk } from '../../core/faults/fault-families.ts';
import { symptomOf } from '../../core/findings/finding-title.ts';
import type { CheckResult, Finding } from '../../core/findings/verdict.ts';
import type { Entry } from '../../core/history/entry.ts';
import { stepSpans } from '../../core/history/sweep-spans.ts';
import { calmStep } from '../../core/model/sweep.ts';

export function withFaultFamilies(
  checks: readonly CheckResult[],
  marks: readonly Entry[],
): readonly CheckResult[] {
  const spans = stepSpans(marks);
  if (spans.length === 0) return checks;
  const violations = checks
    .flatMap(({ findings }) => findings)
    .filter(({ kind }) => kind !== 'note');
  const alike = (finding: Finding): Finding[] =>
    violations.filter((each) => symptomOf(each) === symptomOf(finding));
  const withFaults = (finding: Finding): Finding => {
    const { clusterState: _, ...plain } = finding;
    // A scope names the guilty request, which is narrower than a fault.
    if (finding.kind === 'note' || finding.scope !== undefined) return plain;
    const same = alike(finding);
    // What happens without a fault needs none in a later step either.
    if (same.some(({ step }) => step === calmStep.id))
      return finding.clusterState === 'two-writers' ? finding : plain;
    // The final reads show again what a step has shown.
    const latest = same.findLast(({ step }) => step) ?? violations.findLast(({ step }) => step);
    const step = finding.step ?? latest?.step;
    const faults = spans.filter(({ id }) => id === step).flatMap(faultFamiliesIn);
    if (faults.length === 0) return finding;
    // Every fault of a disk ends in a restart, so that says less than the fault's family.
    const isAfterDiskFault = finding.clusterState !== 'two-writers' && isOfDisk(faults[0]!);
    return { ...(isAfterDiskFault ? plain : finding), faults };
  };
  return checks.map((check) => ({ ...check, findings: check.findings.map(withFaults) }));
}
