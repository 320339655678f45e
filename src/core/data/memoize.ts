/** A cache for functions of strings, bounded by the size of its keys. */

const charsMax = 2 ** 21;
/** What an entry costs besides its key. */
const entryChars = 200;

/** A full cache is emptied: frequent keys return at once, and hits need no bookkeeping. */
export function memoize<T>(compute: (key: string) => T): (key: string) => T {
  const cache = new Map<string, T>();
  let chars = 0;
  return (key) => {
    let value = cache.get(key);
    if (value !== undefined) return value;
    if (chars > charsMax) {
      cache.clear();
      chars = 0;
    }
    chars += key.length + entryChars;
    cache.set(key, (value = compute(key)));
    return value;
  };
}
