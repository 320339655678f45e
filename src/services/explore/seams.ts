/**
 * The interfaces through which an exploration touches the cluster: `State` for the databases
 * (`state/`), and `Scheduler` for the links between nodes (`scheduler/`). Both, like the rest of
 * this folder, throw `Unexplorable` to give up on a subject, the request or pair under test.
 */
import { messageOf } from '../../core/errors.ts';
import type { Disturbance, Reply, RowChange, TableShape } from '../../core/model/explore.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { DataSegment } from '../../wire/protocols/common/ledger.ts';
import type { KeyKind } from '../../wire/protocols/common/store.ts';
import type {
  AnnouncedRequest,
  Pace,
  RecordedTraffic,
  ServiceTimer,
} from '../../core/seams/statement-scheduler.ts';

/**
 * The data of all the cluster's databases, with a stack of checkpoints. Opening the state makes the
 * first checkpoint. Sequences are never reset.
 */
export interface State extends AsyncDisposable {
  readonly tables: Readonly<Record<string, TableShape>>;
  /** The nodes whose data is restored. */
  readonly nodes: readonly NodeId[];
  /** The net change of rows since the newest checkpoint. */
  changes(): Promise<RowChange[]>;
  /** Restores the newest checkpoint. Rejects with an `Unexplorable` if it cannot. */
  reset(): Promise<void>;
  checkpoint(): Promise<void>;
  /** Restores the newest checkpoint, and drops it. */
  rollBack(): Promise<void>;
  /** Makes the present data the only checkpoint, and returns the changes since the last call. */
  cut(): Promise<DataSegment>;
  /** Starts again with the present schema and data. Earlier segments become useless. */
  reopen?(): Promise<void>;
  /** Whether this session of a SQL server waits for a lock. */
  isBlocked(node: NodeId, session: number): Promise<boolean>;
  /** While it is paused, the session waits for a lock at its next write, inside its statement. */
  setPaused?(node: NodeId, session: number, isPaused: boolean): Promise<void>;
  /** What those of these keys of a Redis server hold that exist. */
  kindsOfKeys?(node: NodeId, keys: readonly string[]): Promise<KeyKind[]>;
  /** In how many milliseconds each of these keys that exists will expire, or `Infinity`. */
  lifetimesOfKeys?(node: NodeId, keys: readonly string[]): Promise<number[]>;
  /** Removes those of these keys that would expire within `ms`. */
  expireKeys?(node: NodeId, keys: readonly string[], ms: number): Promise<void>;
}

/** Prolongs a watch of the idle service. */
export interface WatchExtension {
  readonly msMax: number;
  readonly isEnough: (timers: readonly ServiceTimer[]) => boolean;
}

/** A client request that the scheduler sends when its turn comes. */
export interface SendableRequest extends AnnouncedRequest {
  send(): Promise<Reply>;
}

/** Records, orders and fails the statements on the links between roles. */
export interface Scheduler {
  /** Watches the idle service for `ms`. What it sends is later recorded only if it finds work. */
  learnBackground(ms: number, extension?: WatchExtension): Promise<ServiceTimer[]>;
  /** See `StatementScheduler.timers`. */
  timers(): Promise<ServiceTimer[]>;
  /** Runs `work`, which makes the service send statements that must not be taken for timers. */
  withoutTimers<T>(work: () => Promise<T>): Promise<T>;
  /**
   * Starts to record, with the race or the failure to cause, if any. A failure stays armed until
   * `end`, so it can also hit a worker. A retry starts from the rows of the previous execution.
   * With a `pace`, workers take their jobs one at a time.
   */
  begin(disturbance?: Disturbance, isRetry?: boolean, pace?: Pace): Promise<void>;
  /** Sends one request, or two that race. May be called again before `end`. */
  send(requests: readonly SendableRequest[]): Promise<Reply[]>;
  /** Waits until no statement runs, and none was sent for `ms`. False if `msMax` passes first. */
  awaitQuiet(ms: number, msMax: number): Promise<boolean>;
  /** Waits until the disturbance holds a job, for at most `msMax`. */
  awaitHold(msMax: number): Promise<void>;
  /** The recording so far. */
  peek(): Promise<Pick<RecordedTraffic, 'statements' | 'unread'>>;
  /** Waits up to `timeoutMs` for the recorded transactions to end, and ends the recording. */
  end(timeoutMs: number): Promise<RecordedTraffic>;
}

/** Makes a subject inconclusive. The message gives the cause, and what to do about it. */
export class Unexplorable extends Error {
  /** The kind of cause, such as `unstable`. It becomes the type of the finding. */
  readonly type: string;

  constructor(type: string, message: string) {
    super(message);
    this.type = type;
  }
}

/** Wraps the user's login, `prepare` or check, so that its failure ends only the subject. */
export const orGiveUp = <T>(work: Promise<T>): Promise<T> =>
  work.catch((error: unknown) => {
    throw new Unexplorable('workload-failed', messageOf(error));
  });
