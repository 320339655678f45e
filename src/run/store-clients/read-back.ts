/**
 * Tells a `get` that sends the wrong request from a store that loses writes. A wrong path or field
 * name makes every key look missing, which the checkers would report as lost data. So "missing" is
 * believed of a written key only once some read has found a value.
 */
import { clientBug } from '../../core/seams/client-bug.ts';

/** How long replication may keep the first write from every reader. */
const patienceMs = 5000;
const missesMin = 5;

export class ReadBack {
  readonly #nowMs: () => number;
  /** The keys with an acknowledged write. */
  readonly #written = new Set<string>();
  #hasFound = false;
  #firstMissMs: number | undefined;
  #misses = 0;

  constructor(nowMs = (): number => performance.now()) {
    this.#nowMs = nowMs;
  }

  wrote(key: string): void {
    this.#written.add(key);
  }

  found(): void {
    this.#hasFound = true;
  }

  /** Whether reads are known to work, and this key should have a value. */
  expectsValue(key: string): boolean {
    return this.#hasFound && this.#written.has(key);
  }

  /** Throws unless the result can be believed. `reply` is the store's, for the message. */
  missed(key: string, reply: string): void {
    if (this.#hasFound || !this.#written.has(key)) return;
    this.#firstMissMs ??= this.#nowMs();
    this.#misses += 1;
    const message = `get has never found a value that put has written; the last reply was ${reply}`;
    if (this.#misses < missesMin || this.#nowMs() - this.#firstMissMs < patienceMs)
      throw new Error(message);
    throw clientBug(message, 'check both requests, and the field that `get` returns');
  }
}
