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

  canReplaceFrom(start: number): boolean {
    return start >= (this.#edits.at(-1)?.end ?? this.#forwardedTo);
  }

  /** Ranges must be given in order, before the `pass` of the bytes in which they were found. */
  replace(start: number, end: number, bytes: Uint8Array = Buffer.alloc(0)): void {
    this.#edits.push({ start, end, bytes });
  }

  /** Returns the bytes to send. Those from `holdFrom` on wait, as their message may be replaced. */
  pass(bytes: Uint8Array, holdFrom = Infinity): Uint8Array {
    const isUnchanged = this.#edits.length === 0 && this.#forwardedTo === this.#received;
    const received = (this.#received += bytes.length);
    const holds = holdFrom >= this.#forwardedTo && received - holdFrom <= heldBytesMax;
    const upTo = holds ? Math.min(holdFrom, received) : received;
    if (isUnchanged && upTo === received) {
      this.#forwardedTo = this.#heldFrom = received;
      return bytes;
    }
    this.#held.push(bytes);
    if (upTo === this.#heldFrom) return Buffer.alloc(0);
    const buffered = Buffer.concat(this.#held);
    const from = this.#heldFrom;
    const parts = [] as Uint8Array[];
    for (const edit of this.#edits.splice(0)) {
      parts.push(buffered.subarray(this.#forwardedTo - from, edit.start - from), edit.bytes);
      this.#forwardedTo = edit.end;
    }
    parts.push(buffered.subarray(this.#forwardedTo - from, upTo - from));
    this.#held = upTo < received ? [buffered.subarray(upTo - from)] : [];
    this.#forwardedTo = Math.max(this.#forwardedTo, upTo);
    this.#heldFrom = upTo;
    return Buffer.concat(parts);
  }
}
