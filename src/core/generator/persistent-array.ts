/**
 * An immutable list. A copy with one changed item shares most of its memory with the original, so
 * thousands of threads can each have an item that changes often.
 */
const chunkSize = 128;

export class PersistentArray<T> {
  readonly #chunks: readonly (readonly (T | undefined)[] | undefined)[];

  constructor(chunks: readonly (readonly (T | undefined)[] | undefined)[] = []) {
    this.#chunks = chunks;
  }

  at(index: number): T | undefined {
    return this.#chunks[Math.floor(index / chunkSize)]?.[index % chunkSize];
  }

  with(index: number, item: T): PersistentArray<T> {
    const chunkIndex = Math.floor(index / chunkSize);
    const chunks = this.#chunks.slice();
    const chunk = chunks[chunkIndex]?.slice() ?? [];
    chunk[index % chunkSize] = item;
    chunks[chunkIndex] = chunk;
    return new PersistentArray(chunks);
  }
}
