/**
 * The one rule that turns evidence into a grade.
 *
 * Harm that dsp has seen is a violation, unless the user has declared it acceptable. If dsp itself,
 * the host or the test may have caused it, the run is `unknown`. A warning is only for what shows
 * no harm, and `dsp explain` gives the reason for each kind.
 */
import {
  combine,
  invalid,
  unknown,
  valid,
  type Finding,
  type InvalidKind,
  type Verdict,
} from './verdict.ts';

const kindOfHarm = {
  loss: 'safety',
  duplicate: 'safety',
  'wrong-result': 'safety',
  divergence: 'safety',
  /** A node reports that its own state is wrong, as with a failed assertion. */
  'broken-invariant': 'safety',
  crash: 'liveness',
  stall: 'liveness',
} as const satisfies Record<string, InvalidKind>;

export type Harm = keyof typeof kindOfHarm;

export interface Evidence {
  /** `none` is for a risk, or a gap in the test, that has hurt no client and no data. */
  readonly harm: Harm | 'none';
  /** dsp cannot tell whether the system is to blame. The finding's summary must say why. */
  readonly isInDoubt?: boolean;
  /** A declaration of the user accepts it, such as a promise, an intent or a restart policy. */
  readonly isDeclared?: boolean;
}

export type Grade = Pick<Finding, 'kind' | 'warning' | 'undecided'>;

export function gradeOf({ harm, isInDoubt, isDeclared }: Evidence): Grade {
  if (harm === 'none' || isDeclared) return { kind: 'note', warning: true };
  if (isInDoubt) return { kind: 'note', warning: true, undecided: true };
  return { kind: kindOfHarm[harm] };
}

/** The verdict that these findings allow at best. */
export const verdictOf = (findings: readonly Grade[]): Verdict =>
  combine(findings.map(verdictOfGrade));

function verdictOfGrade({ kind, undecided }: Grade): Verdict {
  if (kind !== 'note') return invalid(kind);
  return undecided ? unknown('undecided') : valid;
}
