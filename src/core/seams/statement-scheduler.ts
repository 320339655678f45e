/**
 * The calls with which the controller, dsp's main process, drives the statement scheduler during
 * `dsp explore`.
 *
 * The scheduler (`src/wire/scheduler`) runs in the relay, the proxy between a service and its
 * databases. It records their statements, orders those of two racing requests, and injects
 * failures. Such a race or failure is called a disturbance. The relay may be another process, so
 * all arguments and results are JSON.
 */
import type { Actor, Disturbance, Statement } from '../model/explore.ts';
import type { NodeId } from '../model/ids.ts';
import type { Exchange } from '../model/exchange.ts';

/** How long the background work of the requests under test may be silent before it has ended. */
export interface Pace {
  /** The longest silence within one job. */
  readonly gapMs: number;
  /** The longest silence of all, which includes the wait for the next poll. */
  readonly quietMs: number;
}

/** A statement that no request has caused, and that may come again. */
export interface ServiceTimer extends Pick<
  Exchange,
  'protocol' | 'text' | 'parameters' | 'from' | 'to'
> {
  /** Identifies it by its sender's role and its text without values. */
  readonly key: string;
  /** It has found nothing at least once, so it may look for work. */
  readonly isPoll: boolean;
  /** The time between two of one node. Absent until the idle service has repeated it. */
  readonly periodMs?: number;
}

/** A client request that the controller is about to send to the service. */
export interface AnnouncedRequest {
  /** Which of the two requests under test this is: 0 or 1. */
  readonly actor: Actor;
  /** The instance of the service that receives the request. */
  readonly node: NodeId;
  /** How long the request takes undisturbed. The scheduler's timeouts grow with it. */
  readonly usualMs: number;
  /** Such as `POST /orders`. It helps to recognise the request in a later race. */
  readonly line?: string | undefined;
}

/** Names a statement to its database, which can pause it or tell whether it waits for a lock. */
export interface StatementInSession {
  /** The id of the statement. */
  readonly statement: string;
  readonly node: NodeId;
  /** The database server's number for the connection. */
  readonly session: number;
}

/** What the controller must do next in a race. */
export interface RaceStep {
  /** The second request must be sent now. */
  readonly isSecondDue: boolean;
  /** The scheduler no longer holds any statement. */
  readonly isOver: boolean;
  /** The controller must ask the databases whether these statements are blocked. */
  readonly queries: readonly StatementInSession[];
  /** From the next step on, the database must pause this statement at its first write. */
  readonly paused?: StatementInSession;
}

/** What the scheduler saw between `begin` and `end`. */
export interface RecordedTraffic {
  readonly statements: readonly Statement[];
  /** Whether the failure was injected, or the race switched requests at each planned point. */
  readonly hasFired: boolean;
  /** A statement of a transaction that stayed open. Its connection has been reset. */
  readonly openTransaction?: string;
  /** The links that were used and cannot be read: `api → db (TLS)`. */
  readonly unread: readonly string[];
}

/** Calls may overlap. A call that waits returns within a second, and the controller repeats it. */
export interface StatementScheduler {
  /**
   * While learning is on, the scheduler notes each statement as background traffic: something that
   * the idle service sends, and that later recordings leave out.
   */
  learn(isOn: boolean): Promise<void>;
  /**
   * The learned statements, and the writes and empty reads of nodes that had neither a request nor
   * a job. A role that waits on a blocking pop needs no poll, so its Redis commands are left out.
   */
  timers(): Promise<ServiceTimer[]>;
  /** While dsp itself makes the service send statements, none of them counts as a timer. */
  ignoreTimers(isOn: boolean): Promise<void>;
  /**
   * Starts to record one execution. The times of its statements count from `originNs`. A retry
   * meets the effects of its first attempt, so it does not show what the request usually sends.
   */
  begin(
    originNs: number,
    disturbance: Disturbance | null,
    isRetry?: boolean,
    pace?: Pace | null,
  ): Promise<void>;
  /** Must precede the requests. If they race, resolves to the actor to send first. */
  announce(requests: readonly AnnouncedRequest[]): Promise<Actor | null>;
  /** Reports that this actor's request has received its response, and if that is a success. */
  responded(actor: Actor, isAccepted?: boolean): Promise<void>;
  /**
   * Runs the race until it needs the controller. `blocked` lists those of the last step's `queries`
   * that wait for a lock.
   */
  advance(blocked: readonly string[]): Promise<RaceStep>;
  /** Resolves to the node whose statement an intervention holds, or to null after `msMax`. */
  awaitHold(msMax: number): Promise<NodeId | null>;
  /** Reports that this node has been killed. The held data is dropped. */
  killed(): Promise<void>;
  /** Reports that it runs again. A node without a port is ready only once it sends something. */
  restarted(hasPort: boolean): Promise<void>;
  /** The recording so far. */
  peek(): Promise<Pick<RecordedTraffic, 'statements' | 'unread'>>;
  /** Waits until no statement has run for `ms`. Resolves to false if `msMax` passes first. */
  awaitQuiet(ms: number, msMax: number): Promise<boolean>;
  /** Waits for the recorded transactions to end. Resolves to false if `msMax` passes first. */
  awaitTransactions(msMax: number): Promise<boolean>;
  /** Releases all held data, and ends the recording. */
  end(): Promise<RecordedTraffic>;
}
