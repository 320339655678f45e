/** The keys and values, with a digest that each write updates in constant time. */
import { hash } from 'node:crypto';
import type { ReportedState, Value } from 'dsp-harness';

export class State {
  /** Depends only on the current contents, so an overwritten difference leaves no trace. */
  digest = 0;
  readonly #values = new Map<string, Value>();
  readonly #digestsByRevision = [0];

  get(key: string): Value {
    return this.#values.get(key) ?? null;
  }

  set(key: string, value: Value): void {
    this.digest ^= hashOf(key, this.get(key)) ^ hashOf(key, value);
    this.#values.set(key, value);
    this.#digestsByRevision.push(this.digest);
  }

  get values(): [string, Value][] {
    return [...this.#values];
  }

  /** The state after this many writes, or the latest one. */
  atRevision(revision: number): ReportedState {
    const index = Math.min(revision, this.#digestsByRevision.length - 1);
    return { index, digest: this.#digestsByRevision[index]! };
  }
}

const hashOf = (key: string, value: Value): number =>
  hash('sha256', JSON.stringify([key, value]), 'buffer').readInt32BE();
