/**
 * Turns a sweep's estimates of the work that is left into the share that is done, for its bar.
 *
 * That share gives no time. In one sweep of etcd, steps took from 0.8 to 6 times their estimates,
 * so the pace of the first ones says little about the others. Further jobs may also take over most
 * of the work, and what is reserved for crash points may never be needed.
 */
export class WorkShare {
  #left: number | undefined;
  #done = 0;
  #share = 0;

  /** From 0 to 1. It stands still while the work that is left grows. */
  get value(): number {
    return this.#share;
  }

  note(workLeft: number | undefined): void {
    if (workLeft === undefined) return;
    this.#done += Math.max(0, (this.#left ?? workLeft) - workLeft);
    this.#left = workLeft;
    this.#share = Math.max(this.#share, this.#done / (this.#done + workLeft) || 0);
  }
}
