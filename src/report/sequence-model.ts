/**
 * Types for the sequence diagram of a finding about actions. The conventions for strings and times
 * in `model.ts` apply.
 */
import type { SequenceStep } from '../core/findings/sequence.ts';
import type { LogLine } from './node-model.ts';

export interface DrawnSequence {
  /** Clients first, then nodes in the order in which requests reach them. */
  readonly lanes: readonly string[];
  readonly steps: readonly DrawnSequenceStep[];
  readonly logs: readonly LogLine[];
}

/** A `SequenceStep` for drawing. Missing strings are empty. */
export interface DrawnSequenceStep {
  readonly timeUs: number;
  readonly kind: SequenceStep['kind'];
  /** Indexes in `lanes`; -1 for a step across all of them. */
  readonly from: number;
  readonly to: number;
  readonly text: string;
  /** The source location that sent the request. */
  readonly place: string;
  /** The label of the action (a call of the user's service) that the step belongs to. */
  readonly action: string;
  /** True if no time is shown for it. */
  readonly untimed: boolean;
  /** True if it is highlighted. */
  readonly stressed: boolean;
}
