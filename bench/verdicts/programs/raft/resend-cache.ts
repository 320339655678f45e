/**
 * The commands that a leader sends to followers that are behind. With the bug `catch-up-hole`,
 * those that it received in a catch-up of its own are missing, as in ZOOKEEPER-4925.
 */
import { bug } from './settings.ts';
import type { Entry } from './storage.ts';

export class ResendCache {
  readonly #missing = new WeakSet<Entry>();
  #isCatchingUp = false;

  beginCatchUp(): void {
    this.#isCatchingUp = true;
  }

  add(entries: readonly Entry[]): void {
    if (this.#isCatchingUp && bug === 'catch-up-hole')
      for (const entry of entries) this.#missing.add(entry);
    this.#isCatchingUp = false;
  }

  lookUp(entries: readonly Entry[]): Entry[] {
    return entries.map((entry) => (this.#missing.has(entry) ? { term: entry.term } : entry));
  }
}
