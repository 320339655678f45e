/**
 * Remembers the prepared statements of a database connection, so that their SQL is known when the
 * client executes them. A client may never close them, so the least recently used are forgotten.
 */
import { LRUCache } from 'lru-cache';

const charsMax = 8_000_000;
/** The overhead that each entry is charged in addition to its SQL, in characters. */
const entryChars = 500;

/**
 * Stands for a statement that is not in the cache. Its parameters are not recorded, because a
 * password could not be recognised without its column.
 */
export const unknownStatement = 'a prepared statement';

export const statementCache = <
  Key extends string | number,
  Value extends { readonly sql: string },
>(): LRUCache<Key, Value> =>
  new LRUCache({
    maxSize: charsMax,
    // The cache would refuse a statement that is larger than itself.
    sizeCalculation: ({ sql }) => Math.min(entryChars + sql.length, charsMax / 2),
  });
