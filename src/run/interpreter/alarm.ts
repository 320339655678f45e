/**
 * One timer for many deadlines. It fires at the earliest one, or as soon after it as the clock can.
 */
import type { Cancel, Clock } from '../../core/time.ts';

export class Alarm {
  readonly #clock: Clock;
  readonly #onFire: () => void;
  #dueNs = Number.POSITIVE_INFINITY;
  #cancel: Cancel | undefined;

  constructor(clock: Clock, onFire: () => void) {
    this.#clock = clock;
    this.#onFire = onFire;
  }

  /**
   * Makes the timer fire at `timeNs` or earlier. Firing clears all deadlines: the callback checks
   * the clock itself and calls `at` again. So the usual case, a deadline later than the current
   * one, costs nothing.
   */
  at(timeNs: number): void {
    if (timeNs >= this.#dueNs) return;
    this.#cancel?.();
    this.#dueNs = timeNs;
    const delayNs = Math.max(1, Math.ceil(timeNs - this.#clock.now()));
    this.#cancel = this.#clock.after(delayNs, () => {
      this.#dueNs = Number.POSITIVE_INFINITY;
      this.#cancel = undefined;
      this.#onFire();
    });
  }

  cancel(): void {
    this.#cancel?.();
    this.#cancel = undefined;
    this.#dueNs = Number.POSITIVE_INFINITY;
  }
}
