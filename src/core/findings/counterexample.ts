/**
 * Why a history is not linearizable, as data that a report can draw: the details of a
 * `not-linearizable` finding.
 *
 * No order explains the results of all its operations (supporting ones aside), whatever the outcome
 * of the rest of the history. The set is minimal: if any one of these results had been lost, an
 * order would exist.
 */
import type { Key, ProcessId } from '../history/entry.ts';

export interface LinearizabilityCounterexample {
  readonly model: string;
  /** The independent object, if the history has several. */
  readonly key: Key | undefined;
  /** In invocation order. */
  readonly operations: readonly CounterexampleOperation[];
  /**
   * The model's state before any of them. This, `exhaustive` and `stuck` are absent in verdicts of
   * dsp 0.1.
   */
  readonly initial?: string;
  /**
   * The partial linearizations that get furthest towards the return of `blocked`, each up to where
   * no other operation can follow; then, for each operation that none of these contains, the
   * longest one with it.
   */
  readonly partials: readonly PartialLinearization[];
  /**
   * False if the budget ran out before all orders were tried, so that longer ones may exist.
   */
  readonly exhaustive?: boolean;
  /** The invocation index of the operation that cannot return. */
  readonly blocked: number;
  /** False if the budget ran out before the set was known to be minimal. */
  readonly smallest: boolean;
}

export interface CounterexampleOperation {
  /** The index of its invocation in the history. */
  readonly invokeIndex: number;
  readonly completeIndex: number | undefined;
  readonly process: ProcessId;
  readonly callNs: number;
  /** Absent when the operation is not known to have returned. */
  readonly returnNs: number | undefined;
  readonly outcome: 'ok' | 'fail' | 'info';
  /** Formatted for display: `read → 3`, `compare-and-set 1 → 2: ok`. */
  readonly description: string;
  /**
   * Present where the result is not part of the contradiction: the operation only shows where a
   * value may have come from. No order exists with its effect at any time after its invocation, and
   * none without it.
   */
  readonly supporting?: true;
}

export interface PartialLinearization {
  /** Invocations' indexes, in the order in which they took effect. */
  readonly order: readonly number[];
  /** The model's state after each of them, formatted for display. */
  readonly states: readonly string[];
  /** Operations that had started but cannot be next. The one that must return next is first. */
  readonly stuck?: readonly StuckOperation[];
}

export interface StuckOperation {
  readonly invokeIndex: number;
  /** A clause about the operation: `cannot take effect here: the state is 50, and it needs 47`. */
  readonly why: string;
}
