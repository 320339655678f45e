/**
 * Limits optional work to a share of the time. Listing the crash states takes longer with every
 * unsynced file, and a server waits for its disk meanwhile.
 */

const share = 0.03;
const creditMsMax = 300;

export class TimeShare {
  readonly #nowMs: () => number;
  #creditMs = creditMsMax;
  #atMs: number;

  constructor(nowMs: () => number = () => performance.now()) {
    this.#nowMs = nowMs;
    this.#atMs = nowMs();
  }

  /** Returns undefined, without doing the work, while the share is used up. */
  attempt<Result>(work: () => Result): Result | undefined {
    const startMs = this.#nowMs();
    this.#creditMs = Math.min(creditMsMax, this.#creditMs + share * (startMs - this.#atMs));
    this.#atMs = startMs;
    if (this.#creditMs <= 0) return undefined;
    const result = work();
    this.#creditMs -= this.#nowMs() - startMs;
    return result;
  }
}
