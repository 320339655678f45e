/** Decides whether a cluster performs its selected steps once more (ADR 50). */
import { needsClusterPerTry } from '../core/model/once-only-steps.ts';
import type { SweepState } from './state.ts';
import type { Step } from './step.ts';

/** A round that the time limit cuts off would make the verdict unknown, and rounds vary. */
const timeReserveFactor = 2;

export class Rounds {
  /** From 1. */
  current = 1;
  readonly #steps: readonly Step[];
  readonly #state: Pick<SweepState, 'mayContinue' | 'has' | 'secondsLeft'>;
  #last: number;
  #secondsLeftAtStart: number;
  #longestSeconds = 0;

  constructor(
    steps: readonly Step[],
    wanted: number,
    state: Pick<SweepState, 'mayContinue' | 'has' | 'secondsLeft'>,
  ) {
    this.#steps = steps;
    this.#state = state;
    this.#last = steps.some(({ name }) => needsClusterPerTry(name)) ? 1 : wanted;
    this.#secondsLeftAtStart = state.secondsLeft;
  }

  /** The steps of the rounds that have not begun. */
  get laterSteps(): Step[] {
    return Array.from({ length: this.#last - this.current }, () => this.#steps).flat();
  }

  /** A step that misses in all its attempts has a better chance on a fresh cluster. */
  noteMiss(): void {
    this.#last = this.current;
  }

  /** Begins the next round and returns its steps, or none if the rounds are over. */
  next(): readonly Step[] {
    const { secondsLeft } = this.#state;
    if (Number.isFinite(secondsLeft))
      this.#longestSeconds = Math.max(this.#longestSeconds, this.#secondsLeftAtStart - secondsLeft);
    const hasTime = secondsLeft > timeReserveFactor * this.#longestSeconds;
    const isIntact = this.#state.mayContinue() && !this.#state.has('violation');
    if (this.current === this.#last || !hasTime || !isIntact) return [];
    this.#secondsLeftAtStart = secondsLeft;
    this.current += 1;
    return this.#steps;
  }
}
