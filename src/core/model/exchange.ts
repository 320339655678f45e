/**
 * One request on a link and its reply: a SQL statement, a Redis command or an HTTP call. A link is
 * the network path from one host of the tested system to another.
 */
import type { LockWait } from '../findings/statements.ts';

/** The `name` of a protocol in `src/wire/protocols/registry.ts`, such as `postgresql`. */
export type ProtocolName = string;

/** A request as its sender wrote it. */
export interface Sent {
  /** `UPDATE t SET n = $1`, `SETEX lock 5 'a'` or `POST /charges`. */
  readonly text: string;
  /** The values as literals, such as `117`, `'paid'` or `NULL`. For HTTP, the start of the body. */
  readonly parameters: readonly string[];
  /** The id of the action that caused it, if a header, a comment or the simulator gives that. */
  readonly action?: number;
  /** A digest of an HTTP call's idempotency headers, if it has any. */
  readonly idempotency?: string;
}

/** A request with its route, times and result. Times count from the run's origin. */
export interface Exchange extends Sent {
  /** Absent for a simulated call in a protocol without a reader. */
  readonly protocol?: ProtocolName;
  readonly from: string;
  readonly to: string;
  /** Unique in the run. */
  readonly connection: number;
  /** The code locations that sent it, innermost first, such as `server.js:40`. */
  readonly frames?: readonly string[];
  /** When it was passed on to the receiver. */
  readonly arrivedNs: number;
  /** How long dsp had held it back before that. */
  readonly heldNs?: number;
  /** Absent, like `result`, if the receiver never responded. */
  readonly endedNs?: number;
  readonly result?: string;
  readonly isError?: true;
  /** The sender never got the result. */
  readonly isReplyLost?: true;
  /**
   * The nemesis (fault injector) that injected its error or, if there is no result, reset its
   * connection.
   */
  readonly injectedBy?: string;
  /** The HTTP status that the receiver had responded with, before dsp replaced it. */
  readonly replacedStatus?: number;
  readonly waitedFor?: LockWait;
}

/** `api → broker (an unknown protocol)`, as an exploration lists a link that it cannot read. */
export const printUnreadLink = (
  { from, to }: { readonly from: string; readonly to: string },
  reason: string,
): string => `${from} → ${to} (${reason})`;

export const receiverOfUnreadLink = (link: string): string => link.split(' ')[2]!;

/** A link with traffic that passed unread. */
export interface UnreadLink {
  readonly from: string;
  readonly to: string;
  /** For example `TLS` or `an unknown protocol`. */
  readonly reason: string;
}

/** What a run has recorded of its links. */
export interface WireLog {
  /** Returns the exchanges that arrived in this period, in the order of their arrival. */
  between(fromNs: number, toNs: number): readonly Exchange[];
  readonly unread: readonly UnreadLink[];
  /** When the log reached its limit. */
  readonly fullAtNs?: number;
}
