/** Ties connections to a signal, so that none outlives a timeout or the work that opened it. */
import { setMaxListeners } from 'node:events';

export function newLifetime(): AbortController {
  const lifetime = new AbortController();
  // Each connection has a listener, and a cluster may have more than ten nodes.
  setMaxListeners(0, lifetime.signal);
  return lifetime;
}

/** Calls `close` when the lifetime ends. Throws if it has ended already. */
export function closeWith(lifetime: AbortSignal, close: () => void): void {
  if (lifetime.aborted) close();
  lifetime.throwIfAborted();
  lifetime.addEventListener('abort', close, { once: true });
}

/** Runs `work` with a lifetime that ends with it. Rejects as soon as `outer` aborts. */
export async function withLifetime<T>(
  outer: AbortSignal,
  work: (lifetime: AbortSignal) => Promise<T>,
): Promise<T> {
  outer.throwIfAborted();
  const lifetime = newLifetime();
  const aborted = Promise.withResolvers<never>();
  const onAbort = (): void => aborted.reject(outer.reason);
  outer.addEventListener('abort', onAbort);
  try {
    return await Promise.race([work(lifetime.signal), aborted.promise]);
  } finally {
    outer.removeEventListener('abort', onAbort);
    lifetime.abort();
  }
}
