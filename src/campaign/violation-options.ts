/** Applies `--known` and `--fail-on` to the violations that a run sees during its load. */
import { redactor } from '../redaction/current.ts';
import type { RunOptions } from '../run/run-options.ts';
import { kindOfFinding, withoutCause, type FailureKind } from './fingerprint.ts';
import { fails, isKnownUnder, type FailurePolicy } from './policy.ts';

/** `report` gets a line for the user, and the kind of the violation if it has ended the load. */
export const violationOptions = (
  policy: FailurePolicy | undefined,
  report: (line: string, stoppedBy: FailureKind | undefined) => void,
): Pick<RunOptions, 'isExcused' | 'isKnown' | 'onViolation'> => ({
  isExcused:
    policy &&
    ((violation) => !fails(kindOfFinding(violation.checker, violation), forAnyCause(policy))),
  isKnown: policy && isKnownUnder(policy),
  onViolation(violation) {
    const { endsLoad, isExcused, seconds, summary } = violation;
    const suffix = endsLoad ? '; ending the load' : isExcused ? '; excused' : '';
    report(
      `violation after ${Math.round(seconds)} s: ${redactor().text(summary)}${suffix}`,
      endsLoad ? kindOfFinding(violation.checker, violation) : undefined,
    );
  },
});

/** The cause of a violation is known only at the end, when the gate judges it again. */
const forAnyCause = (policy: FailurePolicy): FailurePolicy => ({
  ...policy,
  known: policy.known.map((line) => ({ ...line, readings: line.readings.map(withoutCause) })),
});
