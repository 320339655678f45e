/**
 * Live statistics about the connections of a link (the network path from one host to a node). They
 * exclude dsp's own probes, and secrets in them are not redacted.
 */
import type { Link } from '../model/ids.ts';
import type { ProtocolName } from '../model/exchange.ts';

export interface LinkActivity extends Link {
  /** Absent if dsp cannot parse the link. Every message then counts as a request and a write. */
  readonly protocol?: ProtocolName | undefined;
  readonly requests: number;
  readonly writes: number;
  /** Commits, and writes outside a transaction. */
  readonly durable?: number;
  /** The connections that await a reply, except to a blocking pop. */
  readonly waiting: number;
  readonly idleTransactions: readonly IdleTransaction[];
  readonly consumers: readonly Consumer[];
  /** Present if the receiver streams its changes to the sender, as a primary does to a replica. */
  readonly replicates?: true;
  /** The leases that the sender was granted, one for each duration. Absent if there were none. */
  readonly leases?: readonly LeaseUse[];
}

/** Locks that expire after the same time. */
export interface LeaseUse {
  readonly ms: number;
  /** Whether one of them was asked for more than once. */
  readonly isShared: boolean;
}

/** A database transaction that is open while its connection sends nothing. */
export interface IdleTransaction {
  /** Changes with the connection's next statement. */
  readonly id: number;
  /** Its first statement that wrote or locked, or else its last one. */
  readonly text: string;
  /** `text` without its values. */
  readonly shape: string;
  readonly hasLocks: boolean;
}

/** A group of requests that may fetch work from a queue, and differ only in their values. */
export interface Consumer {
  /** The text of these requests without their values. */
  readonly shape: string;
  /** One example of these requests. */
  readonly text: string;
  /** A `claim` takes from a queue. A `poll` is any other request that has found nothing. */
  readonly kind: 'subscription' | 'claim' | 'poll';
  readonly replies: number;
  /** The replies without work. For a `poll`, only those to a repeated request. */
  readonly emptyReplies: number;
  /** A connection is subscribed, or waits in a blocking pop. */
  readonly isListening: boolean;
}
