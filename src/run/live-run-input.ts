/** What a caller gives `liveRun`. Modes use these types, so they stand apart from it. */
import type { DspError } from '../core/errors.ts';
import type { Plan } from '../core/model/plan.ts';
import type { Cluster, Runtime } from '../core/seams/runtime.ts';
import type { ClusterOptions } from './cluster-options.ts';
import type { Branches } from './clusters/branches.ts';
import type { Interpreter } from './interpreter/interpreter.ts';
import type { ActiveRun } from './phases/active-run.ts';
import type { RunContext } from './phases/run-context.ts';
import type { ResolvedPlan } from './plan/resolved-plan.ts';

export interface LiveRun extends Pick<
  RunContext,
  | 'originNs'
  | 'record'
  | 'loadWatch'
  | 'explorationWatch'
  | 'deadline'
  | 'endSteps'
  | 'job'
  | 'program'
  | 'portSearch'
  | 'memoryKey'
  | 'signal'
  | 'stopNow'
> {
  readonly clusterOptions: ClusterOptions;
  /** Writes one line to the run's log. */
  readonly log: (line: string) => void;
  /** Called when the nodes are ready and the set-up phase begins. */
  readonly onStart: (interpreter: Interpreter, cluster: Cluster) => void;
  /** The roles' `prepare` has run, for an earlier cluster of this run. */
  readonly isPrepared?: true;
  /** Uses the settled cluster instead of the mode's test, as `dsp record` does. */
  readonly test?: (run: ActiveRun) => Promise<DspError | void>;
  /** Uses the cluster before it stops. After `stopWatching`, the nodes add no more events. */
  readonly afterPhases?: (stopWatching: () => void) => Promise<void>;
  /** Takes the crash images that fail. Without it, a sweep makes none. */
  readonly branches?: Branches | undefined;
}

/** Starts one cluster, tests it and stops it. */
export type RunCluster = (
  plan: Plan,
  resolved: ResolvedPlan,
  runtime: Runtime,
  run: LiveRun,
) => Promise<void>;
