/** A map that forgets its least recently used entries, so that a long recording fits in memory. */
export class RecentMap<Value> {
  readonly #sizeMax: number;
  #recent = new Map<string, Value>();
  /** The previous generation. It is dropped as a whole when the recent one is full. */
  #older = new Map<string, Value>();

  /** It keeps at least the last `sizeMax` entries, and at most twice as many. */
  constructor(sizeMax: number) {
    this.#sizeMax = sizeMax;
  }

  get(key: string): Value | undefined {
    const recent = this.#recent.get(key);
    if (recent !== undefined) return recent;
    const older = this.#older.get(key);
    if (older !== undefined) this.set(key, older);
    return older;
  }

  set(key: string, value: Value): void {
    if (this.#recent.size >= this.#sizeMax) {
      this.#older = this.#recent;
      this.#recent = new Map();
    }
    this.#recent.set(key, value);
  }
}
