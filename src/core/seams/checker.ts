/** The interface of a checker: a pure function from a run's recorded data to a verdict. */
import type { Described } from '../model/described.ts';
import type { History } from '../history/entry.ts';
import type { NodeId } from '../model/ids.ts';
import type { Trace } from '../model/trace.ts';
import type { CheckResult } from '../findings/verdict.ts';

/** A check that reaches either limit returns `unknown` and says how far it got. */
export interface Budget {
  readonly timeMsMax: number;
  readonly memoryBytesMax: number;
}

export const defaultBudget: Budget = { timeMsMax: 60_000, memoryBytesMax: 2 ** 32 };

/** What a checker judges: a history, and the traces and logs of its nodes. */
export interface CheckInput {
  readonly history: History;
  /** Empty for the history of another tool. */
  readonly trace: Trace;
  readonly nodes: readonly NodeId[];
  /** Reads the nodes' output files; absent without a run's folder. */
  readonly logs?: () => readonly NodeLog[];
  /** The names of all checkers that get this input. Those that read the traces share one pass. */
  readonly checkers?: readonly string[];
  /** Only the verdict and the summary are shown, so findings after the first may be left out. */
  readonly isSummaryOnly?: boolean;
}

/** One log file of one node. */
export interface NodeLog {
  readonly node: string;
  /** `stdout.log` or `stderr.log`. */
  readonly file: string;
  /** Read lazily. */
  readonly lines: Iterable<string>;
  /**
   * Its last lines up to a time, each with its timestamp. Absent or empty if it has no timestamps.
   */
  readonly until?: (
    timeNs: number,
  ) => readonly { readonly timeNs: number; readonly text: string }[];
  /** How many of its bytes had been written at a true time; undefined without stamps. */
  readonly sizeAt?: (timeNs: number) => number | undefined;
  /** The true time of a line, counted from 1; undefined without a stamp. */
  readonly timeOf?: (line: number) => number | undefined;
}

/** A custom checker, for the `checks` of a workload. */
export interface OwnChecker extends Described {
  readonly name: string;
  /**
   * Passes a violation to `found` as soon as it is certain, before explaining it: the violation
   * stands even if the explanation runs out of memory or time.
   */
  check(
    input: CheckInput,
    budget: Budget,
    found?: PartialResultListener,
  ): CheckResult | Promise<CheckResult>;
}

export interface Checker extends OwnChecker {
  readonly description: string;
}

/** Receives the result as it would be if the check ended now. */
export type PartialResultListener = (soFar: CheckResult) => void;

/**
 * A checker as plain data: its registered name and its options. A worker process or a later `dsp
 * check` makes the same checker from it.
 */
export interface CheckerSpec {
  readonly checker: string;
  readonly options?: Readonly<Record<string, unknown>>;
}
