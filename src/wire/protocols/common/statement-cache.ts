/**
 * Remembers the prepared statements of a database connection, so that their SQL is known when the
 * client executes them. A client may never close them, so the cache bounds its size with two
 * generations: when the newer one is full, the older one is dropped. Reading an entry copies it to
 * the newer generation, so statements in use survive.
 */

const generationCharsMax = 4_000_000;
/** The overhead that each entry is charged in addition to its SQL, in characters. */
const entryChars = 500;

/**
 * Stands for a statement that is not in the cache. Its parameters are not recorded, because a
 * password could not be recognised without its column.
 */
export const unknownStatement = 'a prepared statement';

export class StatementCache<Key, Value extends { readonly sql: string }> {
  #newer = new Map<Key, Value>();
  #older = new Map<Key, Value>();
  /** The size of the newer generation. */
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
