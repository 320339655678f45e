/**
 * Assertions and failpoints inside the nodes' code, as a run records them. A failpoint is a named
 * line at which dsp can make the program fail. A mark is a history entry that is not an operation,
 * and a campaign is a series of runs.
 */
import { fields } from '../data/fields.ts';
import { type Entry, nemesisProcess, phaseProcess } from '../history/entry.ts';

export interface Assertion {
  readonly kind: 'always' | 'sometimes' | 'reachable' | 'unreachable';
  readonly message: string;
  /** `server.js:12`; absent if the program does not report it. */
  readonly place?: string;
}

/** One assertion event reported by a node. */
export interface AssertionReport extends Assertion {
  readonly node: string;
  /** Whether it held. Undefined if the node only announces that the assertion exists. */
  readonly condition: boolean | undefined;
  /** Whether a campaign should satisfy it at least once. */
  readonly isGoal: boolean;
  /** As JSON, possibly cut short. */
  readonly details?: string;
  /** Why the call checks nothing, such as a promise as its condition. */
  readonly misuse?: string;
}

/** An assertion, such as a `sometimes`, that a campaign should satisfy at least once. */
export interface Goal extends Assertion {
  readonly isMet: boolean;
}

export const isViolation = ({ kind, condition }: AssertionReport): boolean =>
  kind === 'always' ? condition === false : kind === 'unreachable' && condition !== undefined;

export const messageLengthMax = 200;

export const assertionKey = ({ kind, message }: Assertion): string => `${kind} ${message}`;

/**
 * The mark of a false `always` or a reached `unreachable`. Its value is a `FailedNodeAssertion`.
 */
export const assertionFailed = 'node-assertion';

export type FailedNodeAssertion = Omit<AssertionReport, 'condition' | 'isGoal' | 'misuse'>;

/** The mark at the end of a run whose nodes have assertions. Its value is an `AssertionTotals`. */
export const assertionTotals = 'assertions';

export interface AssertionTotals {
  /** How many different `always` were evaluated. */
  readonly evaluated: number;
  readonly goals: readonly Goal[];
  /** Where a line could not be read, which may have been a violation. */
  readonly damaged?: string;
  /** Describes the first call that checks nothing. */
  readonly misused?: string;
}

export const totalsIn = (marks: readonly Entry[]): Partial<AssertionTotals> =>
  fields(marks.find(({ process, f }) => process === phaseProcess && f === assertionTotals)?.value);

/** One occasion on which a failpoint fired. */
export interface Firing {
  readonly name: string;
  readonly node: string;
  /** By the cluster's clock: subtract the history's `originNs`. */
  readonly atNs: number;
}

/**
 * All recorded firings. Each `stop` of the `failpoint` nemesis lists those of its fault, up to a
 * limit.
 */
export const firingsIn = (entries: readonly Entry[]): Firing[] =>
  entries
    .filter(({ process, type }) => process === nemesisProcess('failpoint') && type !== 'invoke')
    .flatMap(({ value }) => firingsOf(value));

export function firingsOf(value: unknown): Firing[] {
  const { firings } = { ...fields(value), ...fields(fields(value)['evidence']) };
  return Array.isArray(firings) ? firings.filter(isFiring) : [];
}

/** `after-commit, before-reply`, from the value of a `stop`. */
export const firedNames = (value: unknown): string =>
  [...new Set(firingsOf(value).map(({ name }) => name))].slice(0, 5).join(', ');

function isFiring(value: unknown): value is Firing {
  const { name, node, atNs } = fields(value);
  return typeof name === 'string' && typeof node === 'string' && typeof atNs === 'number';
}
