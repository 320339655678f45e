/**
 * Waits out the effect of dsp's own clock faults. While a timer may still be late because a clock
 * went back, every deadline for a recovery is longer by that time. A system that is not affected
 * recovers as soon as ever, so this costs it nothing.
 */
import { clockSetbacksOf, lateSecondsAt } from '../core/faults/clock-setbacks.ts';
import { faultTimeline } from '../core/faults/timeline.ts';
import { type Entry, nemesisProcess } from '../core/history/entry.ts';
import { hasFixedBound, patienceSeconds, type Plan } from '../core/model/plan.ts';
import type { Clock } from '../core/time.ts';

export class LateTimers {
  readonly #clock: Clock;
  readonly #originNs: number;
  readonly #entries: Entry[] = [];

  constructor(clock: Clock, originNs: number) {
    this.#clock = clock;
    this.#originNs = originNs;
  }

  /** Takes the entries of the history, in order. */
  note(entry: Entry): void {
    if (entry.process === clockProcess) this.#entries.push(entry);
  }

  /** For how many whole seconds from now a timer may still be late. */
  get seconds(): number {
    const setbacks = clockSetbacksOf(faultTimeline(this.#entries));
    return lateSecondsAt(setbacks, this.#clock.now() - this.#originNs);
  }

  /** The plan with the bound for phases that begin now. */
  extend<Bounded extends Pick<Plan, 'recoveryBoundSeconds' | 'given'>>(plan: Bounded): Bounded {
    const { seconds } = this;
    if (seconds === 0) return plan;
    // Any other bound than the default counts as fixed, which must not cost a phase its patience.
    const secondsMin = hasFixedBound(plan) ? 0 : patienceSeconds;
    const recoveryBoundSeconds = Math.max(plan.recoveryBoundSeconds + seconds, secondsMin);
    return { ...plan, recoveryBoundSeconds };
  }
}

const clockProcess = nemesisProcess('clock');
