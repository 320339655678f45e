/**
 * The fault that delays single messages, for both real and simulated connections. In each affected
 * direction it delays one message, and the next one no sooner than twice the delay after that.
 */
import { type HostPair, linkName } from '../../core/model/ids.ts';
import type { LateTotals } from '../../core/seams/connections.ts';

export class LateMessages {
  /** By direction, the time from which the next message is delayed. */
  #dueMs = new Map<string, number>();
  #delayMs = 0;
  #lastArrivalMs = 0;
  #count = 0;

  get count(): number {
    return this.#count;
  }

  get isActive(): boolean {
    return this.#dueMs.size > 0;
  }

  start(pairs: readonly HostPair[], delayMs: number): void {
    this.#dueMs = new Map(pairs.map((pair) => [linkName(pair), -Infinity]));
    this.#delayMs = delayMs;
  }

  /** Returns the delay of a message that is sent now, which is 0 for most, and counts it. */
  delayMsOf(pair: HostPair, nowMs: number): number {
    const name = linkName(pair);
    if (nowMs < (this.#dueMs.get(name) ?? Infinity)) return 0;
    this.#dueMs.set(name, nowMs + 2 * this.#delayMs);
    this.#lastArrivalMs = nowMs + this.#delayMs;
    this.#count += 1;
    return this.#delayMs;
  }

  /** Ends the fault. `pendingMs` is the time until the last delayed message arrives. */
  stop(nowMs: number): LateTotals {
    const count = this.#count;
    this.#dueMs.clear();
    this.#count = 0;
    return { count, pendingMs: count === 0 ? 0 : Math.max(0, this.#lastArrivalMs - nowMs) };
  }
}
