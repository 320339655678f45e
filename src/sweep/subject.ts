/** What the runner needs from a cluster or a service: its load, its recovery and its audit. */
import type { Link } from '../core/model/ids.ts';
import type { SweepMarks } from '../core/model/sweep.ts';
import type { StepControls } from './controls.ts';
import type { SweptSystem } from './planner/system.ts';
import type { SweepState } from './state.ts';
import type { Catalogue, SelectedSteps, Step } from './step.ts';
import type { StepRecovery } from './timings.ts';

export interface Survey {
  readonly system: SweptSystem;
  /** The load that was chosen, and the blind spots that the calm step has shown. */
  readonly facts: Omit<SweepMarks['sweep-planned'], 'steps' | 'shard'>;
}

export type Inspection = Pick<SweepMarks['sweep-step-ended'], 'isInspected' | 'audit'>;

/** The methods are in the order of their calls. An undefined `step` is the calm one. */
export interface Subject {
  readonly catalogue: Catalogue;
  readonly controls: StepControls;
  readonly state: SweepState;
  /** The id of an earlier step whose fault is still active. */
  readonly lastingStep?: string | undefined;

  /** Runs the load without a fault, and measures it. */
  calm(): Promise<void>;
  survey(): Promise<Survey>;
  beginStep(step: Step, next: Step | undefined): void;
  /** Performs the step under load. */
  provoke(step: Step): Promise<void>;
  /** Resolves to undefined if the system does not recover. */
  recover(step: Step | undefined): Promise<StepRecovery | undefined>;
  /** Keeps a further attempt from hiding what the last one has damaged. */
  beforeRetry?(): Promise<void>;
  audit(step: Step | undefined): Promise<Inspection>;
  /** Steps to run before those that are `left`, for what the sweep has learned. */
  furtherSteps?(left: readonly Step[]): Promise<SelectedSteps>;
  /** Saves what a fresh cluster needs, and resolves with the links that have carried traffic. */
  handOver?(): Promise<readonly Link[] | undefined>;
  /** Not called after a handover. */
  finish(): Promise<void>;
}
