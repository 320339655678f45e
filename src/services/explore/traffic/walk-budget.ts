/**
 * Divides a `--time-limit` between sending the traffic and exploring it.
 *
 * A run that leaves out traffic cannot be `valid`, so the walk goes on for as long as possible:
 * until the time left is about the least in which the endpoints so far could show a bug. It always
 * gets half of the time, and all of it while there is nothing to explore.
 */
import { nsPerMs } from '../../../core/time.ts';
import { endpointsIn } from '../../traffic/endpoints.ts';
import type { ExploreContext } from '../context.ts';
import { TimeBudget } from '../time-budget.ts';

/** For the watch of the idle service, and for the survey and first trials of each endpoint. */
const neededMs = { once: 5000, perEndpoint: 2000 };
/** Node.js runs a longer timer at once. */
const timerMsMax = 2 ** 31 - 1;

export class WalkBudget {
  readonly #context: ExploreContext;
  readonly #total: TimeBudget;
  readonly #reservedMsMax: number;
  readonly #spent = new AbortController();
  #cancelTimer: (() => void) | undefined;

  constructor(context: ExploreContext) {
    this.#context = context;
    this.#total = new TimeBudget(context);
    this.#reservedMsMax = this.#total.leftMs / 2;
  }

  /** Aborts when the walk should end. */
  get spent(): AbortSignal {
    return this.#spent.signal;
  }

  /** Sets time aside for these endpoints, instead of the previous ones. */
  reserveFor(endpoints: Iterable<string>): void {
    const { clock, settings, startupMs } = this.#context;
    this.#cancelTimer?.();
    if (this.#total.leftMs > timerMsMax) return;
    const selected = settings.only && endpointsIn(settings.only);
    const { length } = [...endpoints].filter((endpoint) => selected?.includes(endpoint) ?? true);
    if (length === 0) return;
    // A violation counts only after a restart.
    const wantedMs = startupMs + neededMs.once + length * neededMs.perEndpoint;
    const walkMs = this.#total.leftMs - Math.min(wantedMs, this.#reservedMsMax);
    if (walkMs <= 0) this.#spent.abort();
    else this.#cancelTimer = clock.after(walkMs * nsPerMs, () => this.#spent.abort());
  }

  /** Returns a check of whether this share of the time that is left now has passed. */
  limitTo(share: number): () => boolean {
    const restMs = (1 - share) * this.#total.leftMs;
    return () => this.#total.leftMs <= restMs;
  }
}
