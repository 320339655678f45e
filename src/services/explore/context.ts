/**
 * Everything that an exploration needs from outside. An exploration runs trials: executions of a
 * subject, one request or a pair, with an injected failure or a race. `src/services/explore/run`
 * builds the context from a real cluster, and the tests build it from an in-memory service on a
 * virtual clock.
 */
import type { Key } from '../../core/history/entry.ts';
import type { PerformedAction } from '../../core/history/performed-actions.ts';
import type { ExploreMarks, ExploreSettings } from '../../core/model/explore.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { ExplorationWatch } from '../../core/seams/exploration-watch.ts';
import type { Requests } from '../../core/seams/requests.ts';
import type { Clock } from '../../core/time.ts';
import type { Scheduler, State } from './seams.ts';

/** The summaries that `onFinding` gets here are not yet redacted. */
export interface ExploreContext extends ExplorationWatch {
  readonly settings: ExploreSettings;
  /** The only source of time and timers. */
  readonly clock: Clock;
  /** The Unix time, by which the current time is recognised in the service's data. */
  readonly wallMs: () => number;
  /** The workload, as single requests that can be sent many times. */
  readonly requests: Requests;
  /** Shows and undoes the changes in the databases. */
  readonly state: State;
  /** Records, orders and fails the statements that the service sends. */
  readonly scheduler: Scheduler;
  /** The instances of the service that clients send their requests to. */
  readonly instances: readonly NodeId[];
  /** The nodes that hold no data, and that faults may target. */
  readonly killable: readonly NodeId[];
  /** Those of them that have no port, so that only background work can be their purpose. */
  readonly workers: readonly NodeId[];
  /** The keys of the warm-up. They are avoided, because the service may have cached their data. */
  readonly usedKeys: readonly Key[];
  /** The actions of the warm-up, if it could not be undone. */
  readonly warmUp: readonly PerformedAction[];
  /** How long the service may take to respond, to recover and to settle. */
  readonly boundMs: number;
  /** How long the cluster took to start, which is the estimate for a restart. */
  readonly startupMs: number;
  /** With a time limit, the time on `clock` at which `signal` aborts with a `TimeLimitReached`. */
  readonly deadlineMs?: number | undefined;
  /** Restarts the service and its workers, and resolves when they are ready. */
  readonly restart: () => Promise<void>;
  /** If a node has exited since the last call, waits until it is ready, and describes the exit. */
  readonly takeCrash: () => Promise<string | undefined>;
  /** Records a mark, a history entry that the checker judges later, with its secrets redacted. */
  readonly note: <Name extends keyof ExploreMarks>(name: Name, value: ExploreMarks[Name]) => void;
  readonly signal: AbortSignal;
}
