/** The two forms in which runs store a failed assertion, each with its printer and its parser. */

export interface FailedComparison {
  /** Both are JSON, which may be truncated. */
  readonly expected: string;
  readonly got: string;
}

export const printComparison = ({ expected, got }: FailedComparison): string =>
  `expected ${expected}, got ${got}`;

/** Undefined for a free-form message. */
export function parseComparison(message: string): FailedComparison | undefined {
  const [, expected, got] = /^expected (.*?), got (.*)$/s.exec(message) ?? [];
  return expected === undefined ? undefined : { expected, got: got! };
}

const failurePrefix = 'fails: ';

/** The `problem` of an invariant whose assertion has failed. */
export const assertionProblem = (message: string): string => failurePrefix + message;

/** Undefined for any other problem, such as `timed out`. */
export const assertionInProblem = (problem: string): string | undefined =>
  problem.startsWith(failurePrefix) ? problem.slice(failurePrefix.length) : undefined;
