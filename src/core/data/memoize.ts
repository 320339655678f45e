/** A cache for functions of strings, bounded by the size of its keys. */

const charsMax = 2 ** 21;
/** The estimated cost of an entry besides its key, in characters. */
const entryChars = 200;

/** A full cache is cleared entirely. Frequent keys soon come back, and hits need no bookkeeping. */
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
