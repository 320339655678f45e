/**
 * The interface through which `dsp explore` runs a workload's actions request by request. It can
 * pause an action before a request, and send that request many times.
 */
import type { Key } from '../history/entry.ts';
import type { PerformedAction } from '../history/performed-actions.ts';
import type { Reply } from '../model/explore.ts';
import type { NodeId } from '../model/ids.ts';
import type { EffectIntents } from '../model/intent.ts';

/** One execution of an action: an operation in the user's terms, such as `deposit`. */
export interface ActionCall {
  readonly action: string;
  /** The client's number, from 1. */
  readonly client: number;
  readonly node: NodeId;
  readonly key: Key;
  readonly id: number;
  /**
   * The workload may not be written for this call, as with a sixth client or a refusal that it has
   * never met. An error in its code is then no workload error, and its assertions do not count.
   */
  readonly isTentative?: true;
}

/** An action that has been stopped before one of its requests. */
export interface PausedAction {
  /** Its next request, such as `POST /orders`. Undefined once the action has ended. */
  readonly line: string | undefined;
  /** Whether the request only reads, judged by its method or because it is a GraphQL query. */
  readonly isRead: boolean;
  /** Sends the same bytes at each call, without advancing the action or the client's cookies. */
  send(timeoutMs: number, node?: NodeId): Promise<Reply>;
  /** Sends the request, and lets the action run up to its next one. */
  advance(timeoutMs: number): Promise<Reply>;
  /**
   * The action as the workload's checks (`once` and invariants) see it: as far as it has run, or
   * with this reply from `send`.
   */
  performed(reply?: Reply): PerformedAction;
}

export interface Requests {
  /** The actions that have a weight, in the order of their definition. */
  readonly actions: readonly string[];
  /** The actions that may be sent twice. */
  readonly idempotent: readonly string[];
  /** The actions that are declared to only read, whatever their methods. */
  readonly readOnly: readonly string[];
  /** Names the actions whose assertions had to be ignored so far, each with the reason. */
  uncheckedAssertions(): string[];
  /** The tables and `table.column` names that are not compared. */
  readonly ignore: readonly string[];
  /** What the user has declared about the effects of requests. */
  readonly intents?: EffectIntents;
  /** The nth key to use, if possible none of `used`. If keys work only once, it is a new one. */
  key(n: number, used: readonly Key[]): Key;
  /** Logs in and prepares the key where needed. */
  ready(call: ActionCall): Promise<void>;
  /** Calls `ready`, and runs the action up to its first request. */
  begin(call: ActionCall): Promise<PausedAction>;
  /** Runs a whole action, and resolves to the statuses and bodies of its responses. */
  read(call: ActionCall, timeoutMs: number): Promise<unknown>;
  /** The returned function forgets the logins, cookies and prepared keys since this call. */
  checkpoint(): () => void;
  /** Makes all clients log in again: a restart may have ended their sessions. */
  logOut(): void;
  /** The workload's `explore.settled`. False if it cannot be read at the moment. */
  readonly isSettled: (() => Promise<boolean>) | undefined;
  /** Evaluates every `once` and invariant, and returns the problems of the failing ones by name. */
  inspect(operations: readonly PerformedAction[]): Promise<Record<string, string>>;
}
