/** The part of the relay that records, orders and fails statements for `dsp explore`. */
import type { Actor, Disturbance, Statement } from '../model/explore.ts';
import type { NodeId } from '../model/ids.ts';

export interface AnnouncedRequest {
  readonly actor: Actor;
  readonly node: NodeId;
  /** How long the request takes undisturbed. */
  readonly usualMs: number;
}

/** A running statement that may be waiting for a lock. */
export interface LockQuery {
  readonly statement: string;
  readonly node: NodeId;
  readonly session: number;
}

export interface RaceStep {
  readonly isSecondDue: boolean;
  /** Nothing is held any more. */
  readonly isOver: boolean;
  readonly queries: readonly LockQuery[];
}

export interface RecordedTraffic {
  readonly statements: readonly Statement[];
  /** Whether the failure was injected, or each switch was made. */
  readonly hasFired: boolean;
  /** A statement of a transaction that stayed open. Its connection has been reset. */
  readonly openTransaction?: string;
  /** The links that were used and cannot be read: `api → db (TLS)`. */
  readonly unread: readonly string[];
}

/** Calls may overlap. Those that wait return within a second, and are then repeated. */
export interface StatementScheduler {
  learn(isOn: boolean): Promise<void>;
  /** The times of statements count from `originNs`. */
  begin(originNs: number, disturbance: Disturbance | null): Promise<void>;
  /** Precedes the requests. If they race, returns the actor to send first. */
  announce(requests: readonly AnnouncedRequest[]): Promise<Actor | null>;
  responded(actor: Actor): Promise<void>;
  /** Runs the race until it needs the controller. `blocked` answers the last step's queries. */
  advance(blocked: readonly string[]): Promise<RaceStep>;
  /** Whether, within `msMax`, no statement was running and none had run for `ms`. */
  awaitQuiet(ms: number, msMax: number): Promise<boolean>;
  /** Whether the recorded transactions have ended within `msMax`. */
  awaitTransactions(msMax: number): Promise<boolean>;
  end(): Promise<RecordedTraffic>;
}
