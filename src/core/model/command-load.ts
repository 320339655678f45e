/** The options and marks of a sweep whose load is the project's own commands (ADR 56). */
import type { Evidence } from '../findings/grades.ts';
import type { FailedNodeAssertion } from './assertions.ts';

/** The name of its workload, and of the checker that judges it. */
export const commandWorkload = 'command';
export const commandChecker = 'commands';

export const sweepCommand = 'sweep.command';
export const sweepCommandProgress = 'sweep.command-progress';
export const sweepCommandAssertion = 'sweep.command-assertion';

/** The command line of such a sweep; undefined for any other. */
export const commandLoadOf = (plan: {
  readonly options?: Readonly<Record<string, string>> | undefined;
}): string | undefined => plan.options?.[sweepCommand];

/** What the calm step has shown. */
export const commandsMeasured = 'commands-measured';

export interface CommandsMeasured {
  /** The signs of progress that must recur after each step, as clauses. */
  readonly signs: readonly string[];
  readonly checks: readonly string[];
  /** Whether any command has evaluated an assertion, or a pattern says what one looks like. */
  readonly hasAssertions: boolean;
  /** The nodes that serve clients, and got no request. */
  readonly unusedNodes: readonly string[];
}

/** Ends a cluster's commands. Its `commands` have met no fault there, nor followed one. */
export const commandsUntested = 'commands-untested';

export const commandProblem = 'command-problem';

export const problemEvidence = {
  'command-assertion': { harm: 'broken-invariant' },
  'check-failed': { harm: 'wrong-result' },
  'command-fails-at-times': { harm: 'wrong-result' },
  'command-keeps-failing': { harm: 'stall' },
  'requests-refused': { harm: 'stall' },
  'command-undecided': { harm: 'wrong-result', isInDoubt: true },
  'check-undecided': { harm: 'wrong-result', isInDoubt: true },
  'no-progress': { harm: 'stall', isInDoubt: true },
} as const satisfies Record<string, Evidence>;

export type CommandProblemType = keyof typeof problemEvidence;

export interface CommandProblem {
  readonly type: CommandProblemType;
  readonly command: string;
  readonly summary: string;
  /** The end of its output, and the file in the run's folder that has more. */
  readonly lines: readonly string[];
  readonly log?: string | undefined;
  /** Present if an SDK has reported it. */
  readonly assertion?: FailedNodeAssertion;
  readonly fromNs: number;
}
