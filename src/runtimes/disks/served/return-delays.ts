/** A disk's queue of requests for the tracer. The controller takes them one at a time. */

export interface ReturnDelay {
  readonly thread: number;
  readonly delayMs: number;
}

export interface ReturnDelayResult {
  /** Undefined if the thread will stop when its call returns. */
  readonly whyNot: string | undefined;
}

export class ReturnDelays {
  readonly #queue: { delay: ReturnDelay; resolve: (result: ReturnDelayResult) => void }[] = [];
  #onRequest: (() => void) | undefined;

  request(delay: ReturnDelay): Promise<ReturnDelayResult> {
    return new Promise((resolve) => {
      this.#queue.push({ delay, resolve });
      this.#onRequest?.();
    });
  }

  /** Waits for a request, which stays in the queue until `confirm`. */
  async next(): Promise<ReturnDelay> {
    if (this.#queue.length === 0) await new Promise<void>((resolve) => (this.#onRequest = resolve));
    return this.#queue[0]!.delay;
  }

  confirm(result: ReturnDelayResult): void {
    this.#queue.shift()?.resolve(result);
  }
}
