/** Replaces ranges in one direction of a connection. Offsets count the original bytes. */

/** The most bytes that are held back. A longer message passes unchanged. */
const heldBytesMax = 2 ** 20;

export class Splicer {
  /** The bytes before this offset have been passed on or replaced. */
  #forwardedTo = 0;
  #received = 0;
  /** The bytes that wait for the end of their message, and the offset at which they begin. */
  #held: Uint8Array[] = [];
  #heldFrom = 0;
  readonly #edits: { start: number; end: number; bytes: Uint8Array }[] = [];

  /** Whether no edit is pending and no bytes are held back. */
  get isIdle(): boolean {
    return this.#edits.length === 0 && this.#forwardedTo === this.#received;
  }

  canReplaceFrom(start: number): boolean {
    return start >= (this.#edits.at(-1)?.end ?? this.#forwardedTo);
  }

  /** Ranges must be given in order, before the `pass` of the bytes in which they were found. */
  replace(start: number, end: number, bytes: Uint8Array = Buffer.alloc(0)): void {
    this.#edits.push({ start, end, bytes });
  }

  /**
   * Takes the next chunk, and returns the bytes to send with all edits applied. Those from the
   * offset `holdFrom` on wait, as their message may still be replaced.
   */
  pass(bytes: Uint8Array, holdFrom = Infinity): Uint8Array {
    const isUnchanged = this.isIdle;
    const received = (this.#received += bytes.length);
    const canHold = holdFrom >= this.#forwardedTo && received - holdFrom <= heldBytesMax;
    const sendUpTo = canHold ? Math.min(holdFrom, received) : received;
    // The usual case: nothing is edited or held, so the chunk passes without a copy.
    if (isUnchanged && sendUpTo === received) {
      this.#forwardedTo = this.#heldFrom = received;
      return bytes;
    }
    this.#held.push(bytes);
    if (sendUpTo === this.#heldFrom) return Buffer.alloc(0);
    const buffered = Buffer.concat(this.#held);
    const from = this.#heldFrom;
    const parts = [] as Uint8Array[];
    // Emit the original bytes before each edit, then its replacement, and at last the remainder.
    for (const edit of this.#edits.splice(0)) {
      parts.push(buffered.subarray(this.#forwardedTo - from, edit.start - from), edit.bytes);
      this.#forwardedTo = edit.end;
    }
    parts.push(buffered.subarray(this.#forwardedTo - from, sendUpTo - from));
    this.#held = sendUpTo < received ? [buffered.subarray(sendUpTo - from)] : [];
    this.#forwardedTo = Math.max(this.#forwardedTo, sendUpTo);
    this.#heldFrom = sendUpTo;
    return Buffer.concat(parts);
  }
}
