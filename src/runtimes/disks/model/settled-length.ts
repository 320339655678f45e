/**
 * Computes how much of a file cannot be mistaken for an unfinished write, so that a program must
 * notice damage there.
 *
 * A program may drop a damaged record at the end of its log, because a crash in the middle of a
 * write leaves the same. Only later records can prove that the record was complete, and those may
 * have been prepared while the damaged one was still being synced. So bytes are settled once two
 * later writes have been synced too. A file that was complete before it was renamed into place is
 * settled at once.
 */
export class SettledLength {
  #length = 0;
  /** The file's lengths at the last two syncs that found it longer. */
  #secondLast = 0;
  #last = 0;

  get length(): number {
    return this.#length;
  }

  /**
   * Records a sync at this length. After syncs at 10, 20 and 30 bytes, the first 10 are settled.
   */
  sync(length: number): void {
    if (length <= this.#last) return;
    this.#length = Math.max(this.#length, this.#secondLast);
    this.#secondLast = this.#last;
    this.#last = length;
  }

  /** Resets the settled length: the later writes that proved earlier bytes complete may be gone. */
  truncate(length: number): void {
    this.#length = 0;
    this.#secondLast = 0;
    this.#last = Math.min(this.#last, length);
  }

  complete(length: number): void {
    this.#length = length;
    this.#secondLast = length;
    this.#last = length;
  }
}
