/** What the connections of a link are doing. Probes do not count, and nothing is redacted. */
import type { Link } from '../model/ids.ts';
import type { Protocol } from '../wire/exchange.ts';

export interface LinkActivity extends Link {
  /** Absent on an unread link, where every message counts as a request and as a write. */
  readonly protocol?: Protocol | undefined;
  readonly requests: number;
  readonly writes: number;
  /** Commits, and writes outside a transaction. */
  readonly durable?: number;
  /** The connections that await a reply, except to a blocking pop. */
  readonly waiting: number;
  readonly idleTransactions: readonly IdleTransaction[];
  readonly consumers: readonly Consumer[];
}

export interface IdleTransaction {
  /** Changes with the connection's next statement. */
  readonly id: number;
  /** Its first statement that wrote or locked, or else its last one. */
  readonly text: string;
  readonly shape: string;
  readonly hasLocks: boolean;
}

/** Requests that may ask for work, and differ only in their values. */
export interface Consumer {
  readonly shape: string;
  /** One of them. */
  readonly text: string;
  /** A `claim` takes from a queue. A `poll` is any other request that has found nothing. */
  readonly kind: 'subscription' | 'claim' | 'poll';
  readonly replies: number;
  /** The replies without work. For a `poll`, only those to a repeated request. */
  readonly emptyReplies: number;
  /** A connection is subscribed, or waits in a blocking pop. */
  readonly isListening: boolean;
}
