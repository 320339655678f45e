/** A plan names its system, workload, nemeses and runtime; a run needs their definitions. */
import type { ConfiguredTraffic } from '../../config/definitions/traffic.ts';
import type { Nemesis } from '../../core/seams/nemesis.ts';
import type { System } from '../../core/seams/system.ts';
import type { Workload } from '../../core/seams/workload.ts';
import type { RuntimeEntry } from './runtimes.ts';
import type { SweepSettings } from './sweep-settings.ts';

/** The definitions that a plan's names refer to. */
export interface ResolvedPlan {
  readonly system: System;
  readonly workload: Workload;
  readonly nemeses: readonly Nemesis[];
  readonly runtime: RuntimeEntry;
  /** What the configuration says about recorded traffic, if the plan explores that. */
  readonly traffic?: ConfiguredTraffic | undefined;
  /** Present for a sweep, whose `nemeses` are those that its steps may use. */
  readonly sweep?: SweepSettings;
  /** The user's own nemeses that no step of the sweep can use. */
  readonly unsweptNemeses?: readonly string[];
}

/** The plan of a sweep, before its mode has chosen the nemeses. */
export type Swept = Omit<ResolvedPlan, 'nemeses'>;
