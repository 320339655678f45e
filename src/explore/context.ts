/** What a run gives to an exploration. */
import type { PerformedAction } from '../core/history/performed-actions.ts';
import type { ExploreMarks, ExploreSettings } from '../core/model/explore.ts';
import type { NodeId } from '../core/model/ids.ts';
import type { Requests } from '../core/seams/requests.ts';
import type { Scheduler, State } from './seams.ts';

export interface ExploreProgress {
  readonly subject: string;
  readonly tried: number;
  readonly planned: number;
}

export interface ExploreContext {
  readonly settings: ExploreSettings;
  readonly requests: Requests;
  readonly state: State;
  readonly scheduler: Scheduler;
  /** The instances that serve clients. */
  readonly instances: readonly NodeId[];
  /** The actions of the warm-up whose effects are part of the state. */
  readonly warmUp: readonly PerformedAction[];
  /** How long the service may take to respond, to recover and to settle. */
  readonly boundMs: number;
  /** Restarts the service and its workers, and resolves when they are ready. */
  readonly restart: () => Promise<void>;
  /** Describes a node that has exited since the last call, once it is ready again. */
  readonly takeCrash: () => Promise<string | undefined>;
  /** Redacts the mark, and records it. */
  readonly note: <Name extends keyof ExploreMarks>(name: Name, value: ExploreMarks[Name]) => void;
  readonly onProgress: (progress: ExploreProgress) => void;
  /** The summary is not redacted. */
  readonly onFinding: (grade: 'violation' | 'warning', summary: string) => void;
  readonly signal: AbortSignal;
}
