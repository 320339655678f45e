/**
 * Types for the evidence of a finding, in the shapes that the page can draw. The conventions for
 * strings and times in `model.ts` apply.
 */
import type { DependencyName, MissingAppend } from '../core/findings/isolation.ts';
import type { Mark } from './time-model.ts';

/** Details without a specific shape are shown as JSON. */
export type FindingEvidence =
  | { readonly shape: 'none' }
  | { readonly shape: 'json'; readonly text: string }
  | { readonly shape: 'events'; readonly events: readonly Mark[]; readonly leftOut: number }
  | ({ readonly shape: 'counterexample' } & DrawnCounterexample)
  | ({ readonly shape: 'transactions' } & DrawnTransactions)
  | ({ readonly shape: 'periods' } & DrawnPeriods);

/**
 * The operations that show a history is not linearizable, with the longest legal orders of them
 * (`partials`). It is a `LinearizabilityCounterexample`, prepared for drawing.
 */
export interface DrawnCounterexample {
  readonly model: string;
  readonly key: string | undefined;
  readonly operations: readonly DrawnOperation[];
  /** The state before any operation; absent in older verdicts. */
  readonly initial: string | undefined;
  /** The longest ones first. */
  readonly partials: readonly DrawnPartial[];
  /** False if the budget ended before all orders had been tried. */
  readonly exhaustive: boolean;
  /** The index in `operations` of the one that cannot return. */
  readonly blocked: number;
  /**
   * False if the check's time ran out before it could show that every operation here is necessary.
   */
  readonly smallest: boolean;
  readonly operationsLeftOut: number;
}

export interface DrawnOperation {
  /** Index in the operation columns; -1 if the history no longer has it. */
  readonly operation: number;
  readonly process: string;
  readonly callNs: number;
  readonly returnNs: number | undefined;
  readonly outcome: 'ok' | 'fail' | 'info';
  readonly description: string;
  /** Included only to show where a value may have come from. */
  readonly supporting: boolean;
}

/**
 * An order in which operations could have taken effect, up to the point where no other can follow.
 */
export interface DrawnPartial {
  readonly steps: readonly DrawnStep[];
  /**
   * The operations that cannot be next there, starting with the one whose return is blocked. At
   * least one.
   */
  readonly stuck: readonly DrawnStuck[];
}

export interface DrawnStep {
  /** Position in the whole order, from 1, counting omitted operations. */
  readonly number: number;
  /** Index in the counterexample's `operations`. */
  readonly place: number;
  /** The model's state after it. */
  readonly state: string;
}

export interface DrawnStuck {
  /** Index in the counterexample's `operations`. */
  readonly place: number;
  /** `cannot take effect here: the state is 50, and it needs 47`. */
  readonly why: string;
}

/** The transactions of an anomaly and, if it is a cycle, why each precedes the next. */
export interface DrawnTransactions {
  readonly transactions: readonly DrawnTransaction[];
  /** Empty if the anomaly is not a cycle. */
  readonly dependencies: readonly DrawnDependency[];
  readonly transactionsLeftOut: number;
  readonly missingAppend?: MissingAppend;
}

export interface DrawnTransaction {
  /** Index in the operation columns; -1 if the history no longer has it. */
  readonly operation: number;
  /** Its name in sentences: `T6`. */
  readonly name: string;
  readonly process: string;
  readonly outcome: 'ok' | 'fail' | 'info';
  /** Its micro-operations, one string each. */
  readonly micros: readonly string[];
}

/** Refers to `transactions` by index. */
export interface DrawnDependency {
  readonly from: number;
  readonly to: number;
  readonly because: DependencyName;
  readonly key: string | undefined;
  /** The key's values, in the direction of the arrow; empty for dependencies without a key. */
  readonly values: readonly string[];
  readonly description: string;
}

export interface DrawnPeriods {
  readonly periods: readonly DrawnPeriod[];
  readonly periodsLeftOut: number;
}

export interface DrawnPeriod {
  /** Index in the operation columns; -1 if the history no longer has it. */
  readonly operation: number;
  readonly process: string;
  readonly description: string;
  readonly fromUs: number;
  /** Absent if its end is unknown. */
  readonly untilUs: number | undefined;
}
