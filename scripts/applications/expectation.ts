/** What the runs of a case must show, and whether they did. */
import type { Case } from './manifest.ts';

export interface Expectation {
  readonly version: string;
  readonly exitStatus: number;
  readonly present?: string | undefined;
  readonly absent?: string | undefined;
}

/** The tested release, followed by the fixed one if there is one. */
export function expectationsOf(testCase: Case): readonly Expectation[] {
  const { version, exitStatus, finding, fixedVersion } = testCase;
  const tested = { version, exitStatus, present: finding };
  if (fixedVersion === undefined) return [tested];
  return [tested, { version: fixedVersion, exitStatus: 0, absent: finding }];
}

/** Why the run does not meet the expectation, if it does not. */
export function mismatchOf(
  { exitStatus, present, absent }: Expectation,
  exitCode: number | undefined,
  output: string,
): string | undefined {
  // dsp continues a long headline on the next line, after an ellipsis.
  const unwrapped = output.replaceAll(/…?\s+/g, ' ');
  if (absent !== undefined && unwrapped.includes(absent))
    return `the fixed release shows "${absent}"`;
  if (exitCode !== exitStatus) return `exit status ${exitCode ?? 'none'}, expected ${exitStatus}`;
  if (present !== undefined && !unwrapped.includes(present)) return `"${present}" was not found`;
  return undefined;
}
