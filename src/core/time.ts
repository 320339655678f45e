/**
 * Time, in two kinds that must never be mixed.
 *
 * True time is the controller's monotonic clock: never set back, and never changed by a nemesis.
 * Histories and traces are stamped with it; containers with another clock add a measured offset
 * (`clock-offset.ts`). Wall time is a node's own date; a nemesis may skew it, so no verdict may
 * depend on it.
 */

/** True time: nanoseconds of the host's monotonic clock (exact up to 104 days of uptime). */
export type TrueTimeNs = number & { readonly __unit: 'true-time-ns' };

/** Wall time: milliseconds since the Unix epoch, as one node sees it. */
export type WallTimeMs = number & { readonly __unit: 'wall-time-ms' };

/**
 * A node's monotonic clock, in milliseconds from an arbitrary start. It never goes back and only
 * measures durations. It is not true time, because a nemesis may let it drift.
 */
export type MonotonicTimeMs = number & { readonly __unit: 'monotonic-time-ms' };

export const nsPerMs = 1_000_000;
export const nsPerSecond = 1_000_000_000;

/** Cancels the callback; harmless when called late or twice. */
export type Cancel = () => void;

/**
 * The controller's clock. A runtime with virtual time brings its own; the others use `hostClock`.
 */
export interface Clock {
  now(): TrueTimeNs;
  /**
   * Calls back once, after `delayNs` or as soon after that as possible; never before `after`
   * returns, not even for 0.
   */
  after(delayNs: number, callback: () => void): Cancel;
}

/** The clock's time in milliseconds, for measuring durations. */
export const clockMs = (clock: Clock): number => clock.now() / nsPerMs;

export const trueTimeNow = (): TrueTimeNs => Number(process.hrtime.bigint()) as TrueTimeNs;

/** The host's monotonic clock and timers. */
export const hostClock: Clock = {
  now: trueTimeNow,
  after(delayNs, callback) {
    // Node's timers take at least a millisecond.
    if (delayNs <= 0) {
      const turn = setImmediate(callback);
      return () => clearImmediate(turn);
    }
    const timer = setTimeout(callback, delayNs / nsPerMs);
    return () => clearTimeout(timer);
  },
};

/** The host's date, for display only. */
export const hostDate = (): Date => new Date();

/** Resolves after `delayNs` on the given clock, or rejects with the signal's reason. */
export function sleep(clock: Clock, delayNs: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted) return reject(signal.reason);
    const cancel = clock.after(delayNs, () => {
      signal?.removeEventListener('abort', onAbort);
      resolve();
    });
    const onAbort = () => {
      cancel();
      reject(signal?.reason);
    };
    signal?.addEventListener('abort', onAbort, { once: true });
  });
}
