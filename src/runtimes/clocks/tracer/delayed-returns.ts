/**
 * Delays the return of one thread from the system call that it is in, while the other threads of
 * its process run on. The thread is interrupted, so it stops when it leaves the kernel, and that
 * stop is handled late. Served disks use this for their syncs (`disks/served/slow-syncs.ts`).
 */
import type { Stop, Thread } from './thread.ts';

interface Delay {
  readonly delayMs: number;
  readonly release: (stop: Stop) => void;
  /** Present once the thread has stopped. */
  timer?: NodeJS.Timeout;
}

export class DelayedReturns {
  readonly #delays = new Map<number, Delay>();

  has(thread: number): boolean {
    return this.#delays.has(thread);
  }

  /** The thread must be traced. `release` gets its next stop, `delayMs` after it happened. */
  add(thread: Thread, delayMs: number, release: (stop: Stop) => void): void {
    this.#delays.set(thread.id, { delayMs, release });
    thread.interrupt();
  }

  /** Must see every stop first. Returns true if it keeps this one for later. */
  defer(stop: Stop): boolean {
    const delay = this.#delays.get(stop.thread);
    if (delay === undefined) return false;
    // The thread was killed, by a signal or by an exec in another thread.
    if (stop.kind === 'ended' || stop.kind === 'exec') {
      clearTimeout(delay.timer);
      this.#delays.delete(stop.thread);
      return false;
    }
    delay.timer = setTimeout(() => {
      this.#delays.delete(stop.thread);
      delay.release(stop);
    }, delay.delayMs);
    return true;
  }
}
