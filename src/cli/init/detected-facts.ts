/**
 * The facts that `dsp init` detects about a server in the project's files, each with the file that
 * it came from. They are unrelated to the findings of checkers.
 */

/** A value and its source, such as `package.json (start)`. */
export interface Sourced<T> {
  readonly value: T;
  readonly from: string;
}

export interface DetectedFacts {
  readonly name?: Sourced<string>;
  /** Program and arguments. */
  readonly command?: Sourced<readonly string[]>;
  /** The entry file that the command runs, for a Node.js server. */
  readonly program?: Sourced<string>;
  readonly image?: Sourced<string>;
  /** The client port comes first. */
  readonly ports?: Sourced<readonly number[]>;
  readonly dataFolder?: Sourced<string>;
}

/** Merges findings. For each field, the first one that has a value wins. */
export const mergeFacts = (all: readonly DetectedFacts[]): DetectedFacts =>
  Object.assign({}, ...all.toReversed()) as DetectedFacts;

/** Creates findings with one field, or with none if the value is undefined or empty. */
export const detected = <Field extends keyof DetectedFacts>(
  field: Field,
  value: NonNullable<DetectedFacts[Field]>['value'] | undefined,
  from: string,
): DetectedFacts => (value === undefined || value.length === 0 ? {} : { [field]: { value, from } });

/** Parses a port number; undefined if it is invalid. */
export function parsePortNumber(text: string): number | undefined {
  const port = /^\d{1,5}$/.test(text) ? Number(text) : 0;
  return port > 0 && port < 65_536 ? port : undefined;
}
