/**
 * The data of the statement scheduler, which orders and fails statements for `dsp explore`:
 * connections, the data held on them, statements and client requests.
 *
 * A client request, such as `POST /deposits`, makes the service send statements, such as `SELECT`
 * and `UPDATE`. Statements and their replies cross a channel in chunks, which the scheduler holds
 * or releases as a whole. An exchange is the wire layer's record of a statement and its result.
 */
import type { Writable } from '../../core/data/writable.ts';
import type { Statement } from '../../core/model/explore.ts';
import type { AnnouncedRequest } from '../../core/seams/statement-scheduler.ts';
import type { Exchange } from '../../core/model/exchange.ts';
import type { OpenExchange } from '../taps/policy.ts';
import type { Tap } from '../taps/tap.ts';

/** An announced request of a client, and its progress. */
export interface ClientRequest extends AnnouncedRequest {
  /** False for the second request of a race, until its first turn. */
  isSent: boolean;
  /** When the client got the response. */
  respondedMs?: number;
  /** The response was a success. */
  isAccepted?: boolean;
  /** When one of the request's statements last arrived, was released or ended. */
  activeMs: number;
  /** The request has sent statements in parallel, or after its response. */
  isConcurrent?: boolean;
}

/** A statement that is part of the recording. */
export interface TrackedStatement {
  /** The statement as the wire layer read it. */
  readonly decoded: OpenExchange;
  readonly channel: ScheduledChannel;
  /** The client request that caused the statement. Undefined if a background worker sent it. */
  readonly owner: ClientRequest | undefined;
  /** The fields that the scheduler adds to the exchange, such as the id. */
  readonly facts: Writable<Omit<Statement, keyof Exchange>>;
  /**
   * On the first statement of a transaction, the id of its BEGIN. The BEGIN has passed before its
   * owner was known, so a planned failure or pause that aims at it acts on this statement instead.
   */
  beginId?: string;
  /** On a BEGIN inside an open request's SQL transaction, that transaction's first statement. */
  nestedIn?: TrackedStatement;
  /** Whether the scheduler has released the statement to its receiver. */
  isDelivered?: boolean;
}

/** Data, or the end of a stream, that waits in the scheduler. */
export interface HeldChunk {
  /** The statements that the data carries or replies to. */
  readonly statements: readonly TrackedStatement[];
  /** Sends the data on to its destination. */
  readonly release: () => void;
  /** The polls in the data. They are recorded only once their results show work. */
  readonly polls?: readonly OpenExchange[];
}

/** What the owner of an HTTP connection's sockets does to deliver a call at another time. */
export interface CallDelivery {
  /** Sends this response for the receiver, and closes the connection. */
  respond(response: Uint8Array): void;
  /** Sends a request to the same receiver on a new connection. Resolves to its status, if any. */
  resend(request: Uint8Array): Promise<number | undefined>;
}

/** One connection between two roles, with a queue of held chunks for each direction. */
export class ScheduledChannel {
  /** Decodes the connection's protocol, and tracks its open statements and transaction. */
  readonly tap: Tap;
  readonly outbound: HeldChunk[] = [];
  readonly replies: HeldChunk[] = [];
  readonly delivery: CallDelivery | undefined;
  readonly #reset: (isOrderly: boolean) => void;

  constructor(tap: Tap, reset: (isOrderly: boolean) => void, delivery?: CallDelivery) {
    this.tap = tap;
    this.delivery = delivery;
    this.#reset = reset;
  }

  /** Resets the connection, or closes it in order. No more data passes in either direction. */
  cut(isOrderly = false): void {
    this.tap.isBroken = true;
    this.#reset(isOrderly);
  }
}

/** Calls `release` after the chunks in the queue, so that a stream's end cannot overtake them. */
export function releaseAfterHeld(queue: HeldChunk[] | undefined, release: () => void): void {
  if (queue?.length) queue.push({ statements: [], release });
  else release();
}
