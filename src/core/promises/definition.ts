/**
 * What dsp knows about one promise: its values, the checks and steps that test it, the findings
 * that break it, and its sentences (ADR 47).
 *
 * A promise may be called held only by a check that takes its value, in a step that could have
 * broken it. `test/promises` keeps a store that just breaks each of `samples`, for every workload
 * that `isJudgedBy` accepts.
 */
import type { CheckResult, Finding } from '../findings/verdict.ts';
import type { Promises } from '../model/promises.ts';
import type { CheckerSpec } from '../seams/checker.ts';
import type { OptionValues } from '../seams/node.ts';

export interface PromiseDefinition<Value> extends PromiseSentences {
  /** Completes "… must be". */
  readonly expected: string;
  /** The strings that a configuration may declare. */
  readonly words?: readonly string[];
  accepts(value: unknown): boolean;
  /** One of each kind of value that promises something. */
  readonly samples: readonly Value[];
  /** The value which says that there is no such guarantee. */
  readonly disclaimer?: Value;

  /** The options by which workloads choose their checks, and the value that such options mean. */
  optionsOf?(value: Value): OptionValues;
  fromOptions?(options: Partial<OptionValues>): Value | undefined;
  /** Present if only some workloads can test it. */
  isJudgedBy?(workload: JudgingWorkload, value: Value): boolean;
  /** The checkers of its subject. A system must offer the calls for one of them. */
  readonly checkers?: readonly string[];
  /** Why the results of a run cannot show that it held, although its steps have passed. */
  whyUnjudged?(checks: readonly CheckResult[], value: Value): string | undefined;

  /** The faults that the value does not cover, as words of `sweep.skip`. */
  unpromisedFaults?(value: Value, checksOf: () => readonly CheckerSpec[]): readonly string[];
  /** What the host must be able to inject, if not every host can test the value. */
  hostNeed?(value: Value): HostNeed | undefined;
  /** In any other run, the options of a nemesis decide how harsh its fault is. */
  readonly isOnlyForSweeps?: true;
  /** Absent if a step's script records that it has tested the promise. */
  isTestedBy?(step: TestingStep, value: Value): boolean;
  /**
   * The composed steps that are likeliest to break it, for the first round. Of each list, the
   * first that can run is taken.
   */
  hardestCases?(value: Value): readonly (readonly string[])[];

  isBrokenBy(violation: Violation, value: Value): boolean;
  /** Whether a violation that breaks another promise, or none, may break this one too. */
  isDoubtedBy(violation: PlacedViolation): boolean;
  /** A value that allows the violation. Undefined unless the evidence points to this promise. */
  weakerFor?(violation: Violation, value: Value): Value | undefined;
}

export type HostNeed = 'disks' | 'clocks';

/** In Markdown, for `dsp explain` and the manual. */
export interface PromiseSentences {
  readonly what: string;
  readonly values: string;
  /** What holds without a declaration. */
  readonly assumed: string;
  /** What a sweep needs in order to test it. */
  readonly needs: string;
  /** The reason in a result, if no step that tests it has passed. */
  readonly untested?: string;
}

export interface JudgingWorkload {
  readonly name: string;
  readonly checks: readonly CheckerSpec[];
}

export interface TestingStep {
  /** The name of its definition, such as `slow-kill`; `calm` for the step without a fault. */
  readonly kind: string;
  readonly name: { readonly fault: string };
  readonly faults: readonly { readonly family: string; readonly target: string }[];
  /** Those of the faults that hit a node with data. */
  readonly faultsAtData: TestingStep['faults'];
  /** A node that accepts writes is cut off from a majority of its peers. */
  readonly cutsOffWriter?: boolean | undefined;
}

/** What a verdict records about a violation. */
export interface PlacedViolation {
  readonly finding: Finding;
  readonly checker: string;
  /** `after` names an earlier step whose fault was still active. */
  readonly step: { readonly fault: string; readonly after?: string } | undefined;
}

/** A violation, with what the history says about its cause. */
export interface Violation extends PlacedViolation {
  /** It is a lost write, or another symptom of one. */
  readonly isLoss: boolean;
  /** The families of the faults that may have caused it, the most specific first. */
  readonly families: readonly string[];
  /** The faults that were active between its earliest evidence and the entry that revealed it. */
  readonly between: readonly ActiveFault[];
  /** For the exit of a node: the last fault that had hit it, and whether the node was starting. */
  readonly exit: NodeExit | undefined;
  readonly promised: Promises;
  readonly checks: readonly CheckResult[];
}

export interface ActiveFault {
  readonly family: string;
  /** It hit every copy of the data. */
  readonly hitsAll: boolean;
}

export interface NodeExit {
  readonly family: string;
  /** Since that fault began. */
  readonly seconds: number;
  readonly isDuringStart: boolean;
}
