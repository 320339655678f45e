/**
 * Remembers the prepared statements of a connection. A client may never close them, so the cache
 * has two generations: when the newer one is full, the older one is dropped.
 */

const generationCharsMax = 4_000_000;
const entryChars = 500;

/**
 * Stands for a statement that is not in the cache. Its parameters are not recorded, because a
 * password could not be recognised without its column.
 */
export const unknownStatement = 'a prepared statement';

export class StatementCache<Key, Value extends { readonly sql: string }> {
  #newer = new Map<Key, Value>();
  #older = new Map<Key, Value>();
  #chars = 0;

  get(key: Key): Value | undefined {
    const value = this.#newer.get(key);
    if (value !== undefined || !this.#older.has(key)) return value;
    return this.set(key, this.#older.get(key)!);
  }

  set(key: Key, value: Value): Value {
    this.#chars += charsOf(value) - charsOf(this.#newer.get(key));
    this.#newer.set(key, value);
    if (this.#chars > generationCharsMax) {
      this.#older = this.#newer;
      this.#newer = new Map();
      this.#chars = 0;
    }
    return value;
  }

  delete(key: Key): void {
    this.#chars -= charsOf(this.#newer.get(key));
    this.#newer.delete(key);
    this.#older.delete(key);
  }
}

const charsOf = (value?: { readonly sql: string }): number =>
  value === undefined ? 0 : entryChars + value.sql.length;
