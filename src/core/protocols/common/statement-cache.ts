/**
 * The prepared statements of a connection. A client may never close them, so those that it has not
 * used for long are forgotten: when the newer of two generations is full, the older is dropped.
 */

const generationCharsMax = 4_000_000;
const entryChars = 500;

/** Its parameters are not recorded: without their columns, a password could not be recognised. */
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
