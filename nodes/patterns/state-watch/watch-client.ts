/**
 * The client's side of a watch: it has its own connection, buffers the events until they are read,
 * and resumes from the revision (the log index of a change) after the last one that was read.
 */
import { SessionError } from '../../../src/core/model/error-registry.ts';
import type { Cancel } from '../../../src/core/time.ts';
import type { Connection, DialEvents, Frame } from '../../sdk/network.ts';
import type { ChangeEvent } from './change-history.ts';
import type { CompactedFrame, EventsFrame, WatchFrame } from './messages.ts';
import type { WatchedKeys } from './state-watch.ts';

/** Connects to one node, and has a timer. */
export interface WatchClientEnv {
  dial(events: DialEvents): Connection;
  after(delayMs: number, callback: () => void): Cancel;
}

export interface WatchClient {
  /**
   * The events from this revision on that have arrived; none if none arrives within a short wait.
   * Continues the open watch if that is its position; otherwise starts another. Rejects with a
   * SessionError.
   */
  read(from: number, signal: AbortSignal): Promise<readonly ChangeEvent[]>;
  close(): void;
}

/** How long a read waits for an event. */
const waitMs = 200;
/** The most events that are buffered. Beyond that the watch ends, and the next read resumes it. */
const unreadEventsMax = 10_000;

export function watchClient(env: WatchClientEnv, keys: WatchedKeys): WatchClient {
  let currentWatch: OpenWatch | undefined;
  return {
    async read(from, signal) {
      if (currentWatch?.next !== from || !currentWatch.isOpen) {
        currentWatch?.close();
        currentWatch = openWatch(env, { kind: 'watch', ...keys, from });
      }
      return currentWatch.read(signal);
    },
    close: () => currentWatch?.close(),
  };
}

interface OpenWatch {
  /** The revision after the last event that was read. */
  readonly next: number;
  readonly isOpen: boolean;
  read(signal: AbortSignal): Promise<readonly ChangeEvent[]>;
  close(): void;
}

function openWatch(env: WatchClientEnv, request: WatchFrame): OpenWatch {
  let next = request.from;
  let unread: ChangeEvent[] = [];
  /** Whether the node has confirmed the watch, with a first frame of events that may be empty. */
  let isConfirmed = false;
  let ended: SessionError | undefined;
  /** Wakes the read that waits for events, if there is one. */
  let wake = (): void => {};

  const end = (error: SessionError): void => {
    ended ??= error;
    connection.close();
    wake();
  };
  const receive = (frame: Frame): void => {
    if (frame.kind === 'welcome') connection.send(request);
    if (frame.kind === ('compacted' satisfies CompactedFrame['kind']))
      end(new SessionError('revision-compacted'));
    if (frame.kind !== 'events') return;
    isConfirmed = true;
    unread.push(...(frame as EventsFrame).events);
    if (unread.length > unreadEventsMax) end(new SessionError('connection-lost'));
    if (unread.length > 0) wake();
  };
  const connection: Connection = env.dial({
    opened: () => {},
    frame: receive,
    closed: (why) => end(new SessionError('connection-lost', why)),
  });

  /** Resolves on an event, the end of the watch or an abort, or after `waitMs` without any. */
  const waitForEvents = (signal: AbortSignal): Promise<void> =>
    new Promise((resolve) => {
      wake = resolve;
      signal.addEventListener('abort', () => resolve(), { once: true });
      const expire = (): void => {
        // Until the node has replied, it is unknown whether there are events.
        if (isConfirmed || ended !== undefined || signal.aborted) resolve();
        else env.after(waitMs, expire);
      };
      env.after(waitMs, expire);
    });

  return {
    get next() {
      return next;
    },
    get isOpen() {
      return ended === undefined;
    },
    async read(signal) {
      if (unread.length === 0 && ended === undefined) await waitForEvents(signal);
      if (signal.aborted) throw new SessionError('aborted');
      if (unread.length === 0 && ended !== undefined) throw ended;
      const events = unread;
      unread = [];
      const lastRevision = events.at(-1)?.[0];
      if (lastRevision !== undefined) next = lastRevision + 1;
      return events;
    },
    close: () => end(new SessionError('not-sent', 'closed by the client')),
  };
}
