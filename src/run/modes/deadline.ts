/** A limit on the time of a whole run, from before its cluster starts. A mode may set one. */
import type { Entry } from '../../core/history/entry.ts';
import type { TimeLimitReached } from '../../core/model/time-limit.ts';

export interface Deadline extends Disposable {
  /** On the host's clock. */
  readonly atMs: number;
  /** Aborts then, with a `TimeLimitReached`. */
  readonly signal: AbortSignal;
  /** The whole history of a run whose time ran out before its cluster was ready. */
  historyWithoutCluster(reason: TimeLimitReached, timeNs: number): readonly Entry[];
}
