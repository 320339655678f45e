/**
 * The interfaces between a protocol's reader, which parses the bytes of one connection, and the tap
 * (`src/wire/taps/tap.ts`), which listens to it.
 */
import type { Statement } from '../../../core/model/explore.ts';
import type { ProtocolName, Sent } from '../../../core/model/exchange.ts';

export type { Sent };

export interface WireResult {
  readonly text: string;
  readonly isError?: boolean;
  /** After a deadlock, the session that the server names as the holder of the lock. */
  readonly blockedBy?: number | undefined;
  /** The state after the request, if the server reports it. A failed transaction is still open. */
  readonly transaction?: 'open' | 'closed' | undefined;
}

/** Receives what a reader finds. Values are not redacted yet, but credentials are never passed. */
export interface ReaderListener {
  readonly injector?: ErrorInjector;
  /** Whether to compute an `identity` for HTTP calls, which costs a hash of each body. */
  readonly identifiesCalls?: (() => boolean) | undefined;
  /**
   * Reports a request that ends at `endOffset` in the client's bytes. The reader calls the returned
   * function with the result.
   */
  onRequest(sent: Sent, endOffset: number, identity?: CallIdentity): (result: WireResult) => void;
  /** Reports that reading has stopped. No call follows, not even for pending results. */
  unreadable?(reason: UnreadReason): void;
  /** Reports the server's id for this connection. */
  identified?(session: number): void;
  /** The client has asked to prepare a statement, which does not run it. */
  prepared?(sql: string): void;
  /** The client has sent a step of a login, or of a mail's envelope. */
  login?(): void;
}

/** Shows whether two HTTP calls are the same, without keeping their headers or bodies. */
export type CallIdentity = Pick<Statement, 'digest' | 'hasIdempotencyKey'>;

/** Lets a reader, which knows where messages begin and end, carry out an injected error. */
export interface ErrorInjector {
  readonly requests: ByteEditor;
  readonly replies: ByteEditor;
  /** What the current chunk causes besides its delivery: a forged response, or a reset. */
  response: Uint8Array | 'reset' | undefined;
  /**
   * Decides whether to fail the request that began last, at the offset `start`. `mayRollBack` is
   * false if its transaction may have failed already.
   */
  decide(start: number, mayRollBack?: boolean): Injection | undefined;
}

/** Edits one direction of a connection. Offsets count the original bytes. */
export interface ByteEditor {
  /** False if bytes from `start` on have already been forwarded or replaced. */
  canReplaceFrom(start: number): boolean;
  /** Ranges must be given in order. Without `bytes`, the range is removed. */
  replace(start: number, end: number, bytes?: Uint8Array): void;
}

/** An error that is to be injected into one request. */
export interface Injection {
  /** Whether the request passes unchanged, so that only its reply is replaced. */
  readonly isAfter: boolean;
  /** Whether the error ends the transaction. */
  readonly rollsBack: boolean;
  /** Puts the error in place of this range of the receiver's bytes. */
  replaceReply(start: number, end: number, replacedStatus?: number): void;
  /** Sends the error without involving the receiver. */
  respond(): void;
}

export type UnreadReason =
  | 'TLS'
  | 'compression'
  | 'HTTP/2'
  | 'replication'
  | 'an unknown protocol'
  | 'bytes that were not understood'
  | 'requests without replies';

/**
 * Reads both directions of one connection, however they are chunked. It never throws, and keeps no
 * reference to a chunk.
 */
export interface Reader {
  /** Undefined until the first bytes have revealed the protocol. */
  readonly protocol: ProtocolName | undefined;
  fromClient(bytes: Uint8Array): void;
  fromServer(bytes: Uint8Array): void;
  /**
   * The offset at which one side's incomplete message begins. Those bytes may be held back until
   * the message is complete. Undefined if holding them could block the connection.
   */
  holdFrom(isClient: boolean): number | undefined;
  /** The server has closed the connection, which ends an HTTP response without a length. */
  closed(): void;
}

/** The part of a reader that knows one protocol. It throws on bytes that it cannot read. */
export interface ProtocolReader {
  fromClient(bytes: Buffer): void;
  fromServer(bytes: Buffer): void;
  holdFrom(isClient: boolean): number | undefined;
  closed?(): void;
}

export class Unreadable extends Error {
  readonly reason: UnreadReason;

  constructor(reason: UnreadReason = 'bytes that were not understood') {
    super(reason);
    this.reason = reason;
  }
}
