/**
 * Helpers for bounded waiting. Redis commands wait indefinitely while the server is unreachable,
 * and their callers must not.
 */
import { addAbortListener } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';

/** Rejects with the signal's reason as soon as it aborts. */
export async function unlessAborted<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  const aborted = Promise.withResolvers<never>();
  using _ = addAbortListener(signal, () => aborted.reject(signal.reason));
  return await Promise.race([work, aborted.promise]);
}

/** Resolves early when the signal aborts. */
export const sleepUnlessAborted = (ms: number, signal: AbortSignal): Promise<void> =>
  sleep(ms, undefined, { signal }).catch(() => undefined);

/** For cleaning up: waits a few seconds at most, and ignores failure. */
export const awaitCleanup = (work: Promise<unknown>): Promise<unknown> =>
  unlessAborted(work, AbortSignal.timeout(5000)).catch(() => undefined);
