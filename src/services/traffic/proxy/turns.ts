/** Runs tasks one at a time, and lets the running task learn that another is waiting. */

export class Turns {
  #last: Promise<void> = Promise.resolve();
  /** The tasks that have not finished, including the running one. */
  #count = 0;
  #onWaiting: (() => void) | undefined;

  /** `task` must not reject. */
  take(task: () => Promise<void>): Promise<void> {
    this.#count++;
    this.#onWaiting?.();
    this.#last = this.#last.then(task).finally(() => this.#count--);
    return this.#last;
  }

  /** Resolves when no task is left, including those that were added in the meantime. */
  async drained(): Promise<void> {
    while (this.#count > 0) await this.take(() => Promise.resolve());
  }

  /**
   * For the running task: resolves to the result of `work`, or to `overtaken` once `patienceMs`
   * have passed and another task is waiting.
   */
  async unlessOvertaken<T>(work: Promise<T>, patienceMs: number): Promise<T | 'overtaken'> {
    const { promise: overtaken, resolve } = Promise.withResolvers<'overtaken'>();
    const timer = setTimeout(() => {
      if (this.#count > 1) resolve('overtaken');
      else this.#onWaiting = () => resolve('overtaken');
    }, patienceMs);
    try {
      return await Promise.race([work, overtaken]);
    } finally {
      clearTimeout(timer);
      this.#onWaiting = undefined;
    }
  }
}
