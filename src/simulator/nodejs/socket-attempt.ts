/** The state of one connection of a socket. A socket that is closed may connect again. */
import { AsyncResource } from 'node:async_hooks';
import type { NetworkConnection } from '../network/medium.ts';
import type { StreamPart, StreamSender } from '../network/stream-part.ts';
import type { SocketWatch } from './calls/tracing.ts';
import { SendWindow } from './send-window.ts';

export class ConnectionState {
  /** The async context in which the connection was opened. Its events run there. */
  readonly context = new AsyncResource('TCP');
  /** Flow control for the bytes that this end sends. */
  readonly window = new SendWindow();
  connection!: NetworkConnection;
  /** Records the socket's traffic. Present only in a run whose requests are traced. */
  watch: SocketWatch | undefined;
  /** The other end's flow control, to which this end reports what it has read. */
  peer: StreamSender | undefined;
  /** Bytes that arrived while the program's stream was full, and are not yet reported as read. */
  unreadBytes = 0;
  /** The kernel's receive buffer, while a socket that started paused has not read yet. */
  backlog: StreamPart[] | undefined;
  /** Whether the end of the incoming stream has been passed to the program. */
  hasPeerEnded = false;
  /** Whether the other end has closed the connection entirely, so that writes fail. */
  isPeerGone = false;
  /** A write that waits for the connection to open, or for room in the window. */
  blocked: (() => void) | undefined;
  /** Sends and closes that wait until the virtual time charged for computing has passed. */
  readonly outbox: (() => void)[] = [];
}

/** Retries the blocked write, if there is one. */
export function unblock(attempt: ConnectionState): void {
  const { blocked } = attempt;
  attempt.blocked = undefined;
  blocked?.();
}

/** Frees room in the peer's send window for the bytes that the program has taken. */
export function reportRead(attempt: ConnectionState): void {
  attempt.peer?.wasRead(attempt.unreadBytes);
  attempt.unreadBytes = 0;
}
