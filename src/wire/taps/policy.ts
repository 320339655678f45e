/**
 * A tap reads the requests and replies of one connection. It asks policies whether to hold (delay)
 * a request, fail it or lose its reply. Without a decision, the exchange passes unchanged. An
 * unread link is one whose protocol dsp cannot parse.
 */
import type { Writable } from '../../core/data/writable.ts';
import type { Link } from '../../core/model/ids.ts';
import type { CallIdentity } from '../protocols/common/reader.ts';
import type { ServerErrorCode } from '../protocols/protocol.ts';
import type { ErrorFamily } from '../../core/seams/errors.ts';
import type { Access } from '../access.ts';
import type { Exchange } from '../../core/model/exchange.ts';

/** An exchange whose request has been read. */
export interface OpenExchange {
  /** Not redacted. The owner of the connection may add what only it knows, such as `frames`. */
  readonly exchange: Writable<Exchange>;
  readonly access: Access;
  /** Whether a transaction was open before it. */
  readonly isInTransaction: boolean;
  /** Where its request ends in the sender's bytes. */
  readonly endOffset: number;
  readonly identity?: CallIdentity | undefined;
}

/** The first data from a receiver after data from its sender. Unread links have replies too. */
export interface WireReply {
  readonly link: Link;
  /** The requests that await the reply. Empty on an unread link, and for a login. */
  readonly requests: ReadonlySet<OpenExchange>;
  /** The requests in a few words, without values: `MULTI, INCR visits, EXEC`. */
  readonly brief: () => string | undefined;
  /** Resets the connection, or closes it in order. Drivers tell the two apart. */
  readonly reset: (isOrderly?: boolean) => void;
}

export type RequestDecision = { readonly kind: 'hold'; readonly ms: number };

/** After a lost reply nothing passes, in either direction. */
export type ReplyDecision = { readonly kind: 'lose' };

export interface ErrorDecision {
  readonly by: ErrorFamily | 'explore';
  /** The protocol's error, or `reset` to reset the connection. */
  readonly code: ServerErrorCode;
  /** Whether the HTTP server processes the request before its response is replaced. */
  readonly isAfter: boolean;
  /** Called when the error is sent. A request may fail by itself first, or get no reply. */
  readonly injected: () => void;
}

/** Of several policies, the first with a decision wins. */
export interface Policy {
  /** Called before the receiver gets the request. `arrivedNs` is still the time it was sent. */
  request?(request: OpenExchange): RequestDecision | undefined;
  /** False if `request` holds no request that is sent at this time, whatever it is. */
  mayHoldAt?(timeNs: number): boolean;
  /**
   * Holds the request until the returned promise resolves. Only the relay supports it. On an unread
   * link it is called for each chunk, without a request.
   */
  stall?(link: Link, request: OpenExchange | undefined): Promise<void> | undefined;
  /** Called before the sender gets the reply. */
  reply?(reply: WireReply): ReplyDecision | undefined;
  /** Whether `error` should be called for the requests of this connection. */
  mayFail?(link: Link, connection: number): boolean;
  /** `conflicts` lists the errors that concurrent transactions could cause for the request. */
  error?(
    link: Link,
    request: OpenExchange,
    conflicts: () => readonly ServerErrorCode[],
  ): ErrorDecision | undefined;
}
