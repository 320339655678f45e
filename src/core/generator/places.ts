/**
 * An immutable list. A copy with one changed item shares most of its memory with the original, so
 * thousands of threads can each have an item that changes often.
 */
const chunkSize = 128;

export class Places<T> {
  readonly #chunks: readonly (readonly (T | undefined)[] | undefined)[];

  constructor(chunks: readonly (readonly (T | undefined)[] | undefined)[] = []) {
    this.#chunks = chunks;
  }

  at(place: number): T | undefined {
    return this.#chunks[Math.floor(place / chunkSize)]?.[place % chunkSize];
  }

  with(place: number, item: T): Places<T> {
    const at = Math.floor(place / chunkSize);
    const chunks = this.#chunks.slice();
    const chunk = chunks[at]?.slice() ?? [];
    chunk[place % chunkSize] = item;
    chunks[at] = chunk;
    return new Places(chunks);
  }
}
