/**
 * References to user-defined checkers. These contain functions, so they cannot be written into a
 * plan. The plan identifies them by workload and position, and the judge loads them from the
 * configuration file.
 */
import type { CheckerSpec, OwnChecker } from '../../core/seams/checker.ts';

const ownChecker = 'own-checker';

interface CustomCheckerReference {
  readonly workload: string;
  /** The index in the workload's `checks`. */
  readonly check: number;
  readonly name: string;
}

/** Distinguishes a user-defined checker from the spec of one of dsp's. */
export const isOwnChecker = (check: CheckerSpec | OwnChecker): check is OwnChecker =>
  'check' in check;

export const customCheckerSpec = (reference: CustomCheckerReference): CheckerSpec => ({
  checker: ownChecker,
  options: { ...reference },
});

/** Where a user-defined checker is defined; undefined for a built-in one. */
export const customCheckerReferenceOf = ({
  checker,
  options,
}: CheckerSpec): CustomCheckerReference | undefined =>
  checker === ownChecker ? (options as unknown as CustomCheckerReference) : undefined;

export const checkerNameOf = (spec: CheckerSpec): string =>
  customCheckerReferenceOf(spec)?.name ?? spec.checker;
