/**
 * A series repeats one request, in order to use up a quota. Each source of requests says how its
 * requests can be repeated: `action-series.ts` and `traffic-series.ts`.
 */
import type { QuotaSuffix, Reply } from '../../../core/model/explore.ts';
import type { PausedAction } from '../../../core/seams/requests.ts';
import type { Pace } from '../../../core/seams/statement-scheduler.ts';

export interface RequestSeries {
  /** Ends the id of its subject. */
  readonly suffix: QuotaSuffix;
  /** A race at a smaller quota would repeat another subject, such as `buy+buy`. */
  readonly quotaMin: number;
  /** All its requests have the same session. */
  readonly isOneClient: boolean;
  /** What to wait for, if a repetition sends other requests too. */
  readonly pace?: Pace | undefined;
  readonly quietMs?: number;
  /** Prepares up to `length` repetitions, and calls `work`, which must undo its changes. */
  open<T>(length: number, work: (repetitions: Repetitions) => Promise<T>): Promise<T>;
}

/** The caller has the scheduler record while it uses these. */
export interface Repetitions {
  readonly length: number;
  /** Why there are fewer than were asked for. */
  readonly shortage?: string | undefined;
  /** Sends what must precede this repetition. Without a `line`, the action has ended early. */
  reach(position: number): Promise<PausedAction>;
  /** Sends the request, and the rest of its action if it is accepted. */
  complete(action: PausedAction): Promise<Reply>;
}

/** The ways to repeat one request. */
export interface SeriesChoice {
  /** One client on the same data. It uses up a quota of any kind. */
  readonly plain: RequestSeries;
  /** They are tried only if the plain series is stopped. */
  readonly varied: readonly RequestSeries[];
}
