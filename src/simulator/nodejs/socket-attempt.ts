/** The state of one connection of a socket. A socket that is closed may connect again. */
import { AsyncResource } from 'node:async_hooks';
import type { NetworkConnection } from '../network/medium.ts';
import type { StreamPart, StreamSender } from '../network/stream-part.ts';
import type { SocketWatch } from './calls/tracing.ts';
import { SendWindow } from './send-window.ts';

export class Attempt {
  readonly context = new AsyncResource('TCP');
  readonly window = new SendWindow();
  connection!: NetworkConnection;
  /** Only while calls are traced. */
  watch: SocketWatch | undefined;
  peer: StreamSender | undefined;
  /** Bytes that arrived while the program's stream was full, and are not yet reported as read. */
  unreadBytes = 0;
  /** The kernel's receive buffer, while a socket that started paused has not read yet. */
  backlog: StreamPart[] | undefined;
  hasPeerEnded = false;
  isPeerGone = false;
  /** A write that waits for the connection to open, or for room in the window. */
  blocked: (() => void) | undefined;
  /** Sends and closes that wait until the program's busy time is over. */
  readonly outbox: (() => void)[] = [];
}

export function unblock(attempt: Attempt): void {
  const { blocked } = attempt;
  attempt.blocked = undefined;
  blocked?.();
}

/** Frees room in the peer's send window for the bytes that the program has taken. */
export function reportRead(attempt: Attempt): void {
  attempt.peer?.wasRead(attempt.unreadBytes);
  attempt.unreadBytes = 0;
}
