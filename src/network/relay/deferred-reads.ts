/**
 * Lets the relay forward a chunk at once and read it later, in a batch. Between two chunks the
 * kernel and other processes evict the parsers from the processor's caches, so reading each chunk
 * on arrival costs several times as much.
 *
 * A chunk may be deferred only if nothing could hold, change or drop it. The queue must be flushed
 * before anything else uses a tap or changes a policy. All connections share one queue, so the taps
 * then see the same chunks, times and order as if nothing had been deferred.
 */

/** Reads a chunk that was forwarded at `timeNs`. */
export type DeferredRead = (bytes: Uint8Array, timeNs: number) => void;

/** These bound the queue's memory, and the time for which a flush delays the traffic. */
const chunksMax = 256;
const bytesMax = 2 ** 18;

export class DeferredReads {
  #queue: { readonly read: DeferredRead; readonly bytes: Uint8Array; readonly timeNs: number }[] =
    [];
  #bytes = 0;

  /** Keeps `bytes` without a copy, so they must not change. */
  add(read: DeferredRead, bytes: Uint8Array, timeNs: number): void {
    this.#queue.push({ read, bytes, timeNs });
    this.#bytes += bytes.length;
    if (this.#queue.length >= chunksMax || this.#bytes >= bytesMax) this.flush();
  }

  flush(): void {
    const queue = this.#queue;
    if (queue.length === 0) return;
    this.#queue = [];
    this.#bytes = 0;
    for (const { read, bytes, timeNs } of queue) read(bytes, timeNs);
  }

  /** Returns `api` with methods that flush first. */
  flushingBefore<Api extends object>(api: Api): Api {
    const methods = Object.entries(api).map(([name, method]: [string, Method]) => [
      name,
      (...args: unknown[]) => {
        this.flush();
        return method(...args);
      },
    ]);
    return { ...api, ...Object.fromEntries(methods) };
  }
}

type Method = (...args: unknown[]) => unknown;
