/**
 * The time that `--time-limit` leaves to an exploration. At the deadline the context's signal ends
 * whatever is running. No new step starts shortly before, so that the last one can usually finish.
 */
import { clockMs } from '../../core/time.ts';
import type { ExploreContext } from './context.ts';

/** The time for the last step: this share of the limit, up to `msMax`. */
const closing = { share: 0.05, msMax: 2000 };

export class TimeBudget {
  readonly #clock: ExploreContext['clock'];
  readonly #endMs: number;

  constructor({ clock, deadlineMs = Infinity, settings }: ExploreContext) {
    const limitMs = 1000 * (settings.timeLimitSeconds ?? 0);
    this.#clock = clock;
    this.#endMs = deadlineMs - Math.min(closing.share * limitMs, closing.msMax);
  }

  /** How long new steps may still start. Infinite without a limit. */
  get leftMs(): number {
    return Math.max(0, this.#endMs - clockMs(this.#clock));
  }

  get isSpent(): boolean {
    return this.leftMs === 0;
  }
}
