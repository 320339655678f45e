/**
 * Calls: the methods of a session that a workload uses, such as `get` or `enqueue`. Each workload
 * declares the calls that it needs in its own file; a system offers calls by their names.
 */

/** Metadata of one call, besides its type. */
export interface CallInfo {
  /** Its arguments before the signal, for the documentation: `set, element`. */
  readonly takes: string;
  /** What it does, for the documentation: `adds the element`. */
  readonly description: string;
  /** It changes nothing, so a call that throws has definitely had no effect. */
  readonly readOnly?: true;
  /** A session may lack it; the workload then works without it. */
  readonly optional?: true;
  readonly returns: CallReturnType;
}

/** A valid return type of a call. Any other value is a bug in the client, and ends the run. */
export interface CallReturnType {
  /** Completes "… must return". */
  readonly description: string;
  accepts(value: unknown): boolean;
}

export type CallTable<Calls extends object> = {
  readonly [Name in keyof Calls]-?: CallInfo;
};

const isNumber = (value: unknown): boolean => typeof value === 'number';

/** Return types that several calls share. */
export const returns = {
  nothing: { description: 'nothing', accepts: () => true },
  boolean: { description: 'true or false', accepts: (value) => typeof value === 'boolean' },
  number: { description: 'a number', accepts: isNumber },
  numberOrNull: {
    description: 'a number or null',
    accepts: (value) => value === null || isNumber(value),
  },
  id: {
    description: 'a number or a string',
    accepts: (value) => isNumber(value) || typeof value === 'string',
  },
  numbers: {
    description: 'a list of numbers',
    accepts: (value) => Array.isArray(value) && value.every(isNumber),
  },
  texts: {
    description: 'a list of strings',
    accepts: (value) => Array.isArray(value) && value.every((each) => typeof each === 'string'),
  },
  value: {
    description: 'a number, a string or null',
    accepts: (value) => value === null || isNumber(value) || typeof value === 'string',
  },
} satisfies Record<string, CallReturnType>;
