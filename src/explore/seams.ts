/** The parts of an exploration that touch the cluster. */
import { messageOf } from '../core/errors.ts';
import type { Disturbance, Reply, RowChange, TableShape } from '../core/model/explore.ts';
import type { NodeId } from '../core/model/ids.ts';
import type { AnnouncedRequest, RecordedTraffic } from '../core/seams/statement-scheduler.ts';

/** All databases of the cluster. Sequences are never reset. */
export interface State extends AsyncDisposable {
  readonly tables: Readonly<Record<string, TableShape>>;
  /** The nodes whose data is restored. */
  readonly nodes: readonly NodeId[];
  /** The net change of rows since the newest checkpoint. Opening the state makes the first. */
  changes(): Promise<RowChange[]>;
  /** Returns to the newest checkpoint. Rejects with an `Unexplorable` if it cannot. */
  reset(): Promise<void>;
  checkpoint(): Promise<void>;
  /** Returns to the newest checkpoint, and drops it. */
  rollBack(): Promise<void>;
  /** Whether this session of a SQL server waits for a lock. */
  isBlocked(node: NodeId, session: number): Promise<boolean>;
}

export interface Sender extends AnnouncedRequest {
  send(): Promise<Reply>;
}

/** Controls the statements on the links between roles. */
export interface Scheduler {
  /** Watches the idle service. What it sends is never held, failed or recorded afterwards. */
  learnBackground(ms: number): Promise<void>;
  /** Starts to record. A failure stays armed until `end`, so it can hit a worker. */
  begin(disturbance?: Disturbance): Promise<void>;
  /** Sends one request, or two that race. May be called again before `end`. */
  send(senders: readonly Sender[]): Promise<Reply[]>;
  /** Waits until no statement runs, and none was sent for `ms`. Gives up after `msMax`. */
  quiet(ms: number, msMax: number): Promise<void>;
  /** Waits up to `patienceMs` for the recorded transactions to end. */
  end(patienceMs: number): Promise<RecordedTraffic>;
}

/** Makes a subject `unknown`. The message gives the cause, and what to do about it. */
export class Unexplorable extends Error {
  readonly type: string;

  constructor(type: string, message: string) {
    super(message);
    this.type = type;
  }
}

/** If a login, `prepare` or check fails, its subject becomes unknown and the run continues. */
export const orGiveUp = <T>(work: Promise<T>): Promise<T> =>
  work.catch((error: unknown) => {
    throw new Unexplorable('workload-failed', messageOf(error));
  });
