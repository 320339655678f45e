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
  /** Received, while the program did not want more. */
  unreadBytes = 0;
  /** The kernel's receive buffer, while a socket that started paused has not begun to read. */
  backlog: StreamPart[] | undefined;
  hasPeerEnded = false;
  isPeerGone = false;
  /** A write that waits for the connection to open, or for room in the window. */
  blocked: (() => void) | undefined;
  /** What the program has done to the connection while it was busy. */
  readonly outbox: (() => void)[] = [];
}

export function unblock(attempt: Attempt): void {
  const { blocked } = attempt;
  attempt.blocked = undefined;
  blocked?.();
}

export function reportRead(attempt: Attempt): void {
  attempt.peer?.wasRead(attempt.unreadBytes);
  attempt.unreadBytes = 0;
}
