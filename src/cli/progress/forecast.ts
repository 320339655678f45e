/** Turns estimates of the work that is left into a time, at the pace that the run has shown. */

/** Less work than this says too little about the pace. */
const workMin = 12;

export class Forecast {
  #last: { readonly work: number; readonly seconds: number } | undefined;
  #startSeconds = 0;
  #workDone = 0;

  /** `work` is in any unit of about a second. It may grow, when a sweep learns of more. */
  note(work: number | undefined, seconds: number): void {
    if (work === undefined || work === this.#last?.work) return;
    if (this.#last === undefined) this.#startSeconds = seconds;
    else this.#workDone += Math.max(0, this.#last.work - work);
    this.#last = { work, seconds };
  }

  /** Undefined until the pace is known. */
  secondsLeft(seconds: number): number | undefined {
    if (this.#last === undefined || this.#workDone < workMin) return undefined;
    const pace = (this.#last.seconds - this.#startSeconds) / this.#workDone;
    return Math.max(0, this.#last.work * pace - (seconds - this.#last.seconds));
  }
}
