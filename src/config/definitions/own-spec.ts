/**
 * References to user-defined checkers. These contain functions, so they cannot be written into a
 * plan. The plan identifies them by workload and position, and the judge loads them from the
 * configuration file.
 */
import type { CheckerSpec, OwnChecker } from '../../core/seams/checker.ts';

const ownChecker = 'own-checker';

interface Place {
  readonly workload: string;
  readonly check: number;
  readonly name: string;
}

/** Distinguishes a user-defined checker from the spec of one of dsp's. */
export const isOwnChecker = (check: CheckerSpec | OwnChecker): check is OwnChecker =>
  'check' in check;

export const specOfOwn = (place: Place): CheckerSpec => ({
  checker: ownChecker,
  options: { ...place },
});

/** The position of a user-defined check; undefined for one of dsp's. */
export const placeOfOwn = ({ checker, options }: CheckerSpec): Place | undefined =>
  checker === ownChecker ? (options as unknown as Place) : undefined;

export const nameOf = (spec: CheckerSpec): string => placeOfOwn(spec)?.name ?? spec.checker;
