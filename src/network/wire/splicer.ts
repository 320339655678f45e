/** Replaces ranges in one direction of a connection. Offsets count the original bytes. */

/** A longer message passes unchanged. */
const heldBytesMax = 2 ** 20;

export class Splicer {
  /** The bytes before this offset have been passed on or replaced. */
  #done = 0;
  #received = 0;
  #held: Uint8Array[] = [];
  #heldFrom = 0;
  readonly #edits: { start: number; end: number; bytes: Uint8Array }[] = [];

  canReplaceFrom(start: number): boolean {
    return start >= (this.#edits.at(-1)?.end ?? this.#done);
  }

  /** Ranges are given in their order, while the bytes for the next `pass` are read. */
  replace(start: number, end: number, bytes: Uint8Array = Buffer.alloc(0)): void {
    this.#edits.push({ start, end, bytes });
  }

  /** Returns what to send. Bytes from `holdFrom` on wait, since their message may be replaced. */
  pass(bytes: Uint8Array, holdFrom = Infinity): Uint8Array {
    const isUnchanged = this.#edits.length === 0 && this.#done === this.#received;
    const received = (this.#received += bytes.length);
    const holds = holdFrom >= this.#done && received - holdFrom <= heldBytesMax;
    const upTo = holds ? Math.min(holdFrom, received) : received;
    if (isUnchanged && upTo === received) {
      this.#done = this.#heldFrom = received;
      return bytes;
    }
    this.#held.push(bytes);
    if (upTo === this.#heldFrom) return Buffer.alloc(0);
    const all = Buffer.concat(this.#held);
    const from = this.#heldFrom;
    const parts = [] as Uint8Array[];
    for (const edit of this.#edits.splice(0)) {
      parts.push(all.subarray(this.#done - from, edit.start - from), edit.bytes);
      this.#done = edit.end;
    }
    parts.push(all.subarray(this.#done - from, upTo - from));
    this.#held = upTo < received ? [all.subarray(upTo - from)] : [];
    this.#done = Math.max(this.#done, upTo);
    this.#heldFrom = upTo;
    return Buffer.concat(parts);
  }
}
