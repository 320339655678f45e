/** The picture of a finding about actions, as data. Times and texts are as in `model.ts`. */
import type { SequenceStep } from '../core/findings/sequence.ts';
import type { LogLine } from './node-model.ts';

export interface DrawnSequence {
  /** Clients first, then nodes in the order in which requests reach them. */
  readonly lanes: readonly string[];
  readonly steps: readonly DrawnStep[];
  readonly logs: readonly LogLine[];
}

/** A `SequenceStep`. Absent texts are empty. */
export interface DrawnStep {
  readonly timeUs: number;
  readonly kind: SequenceStep['kind'];
  /** Indexes in `lanes`; -1 for a step across all of them. */
  readonly from: number;
  readonly to: number;
  readonly text: string;
  readonly place: string;
  readonly action: string;
  readonly untimed: boolean;
  readonly stressed: boolean;
}
