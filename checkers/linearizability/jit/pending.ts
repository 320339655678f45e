/**
 * The operations that have been called, not yet returned, and not taken effect: three rings of
 * numbers, one each of required operations that change the state, of read-only ones, and of
 * optional ones.
 *
 * As in a list of dancing links (Knuth 2000), a removed operation keeps its links, so it can be
 * restored in constant time, in the reverse order of removal. Of optional operations with the same
 * effect, only the first unspent one is in its ring.
 *
 * A ring is a circular doubly linked list. Required operations returned `ok`. Optional ones have
 * an unknown outcome, and are "spent" once they take effect. The heads of the rings are the three
 * numbers after the operations.
 */
export interface Pending {
  readonly next: Int32Array;
  /** The heads of the rings; following `next` from a head leads back to it. */
  readonly changers: number;
  readonly readers: number;
  readonly optionals: number;
  append(ring: number, operation: number): void;
  /** Removes the operation; `putBack` is the inverse. */
  takeOut(operation: number): void;
  putBack(operation: number): void;
}

/** Empty rings for `size` operations. */
export function pendingRings(size: number): Pending {
  const next = new Int32Array(size + 3);
  for (let node = 0; node < next.length; node++) next[node] = node;
  const previous = Int32Array.from(next);
  return {
    next,
    changers: size,
    readers: size + 1,
    optionals: size + 2,
    append(ring, operation) {
      const last = previous[ring]!;
      next[last] = operation;
      previous[operation] = last;
      next[operation] = ring;
      previous[ring] = operation;
    },
    takeOut(operation) {
      const before = previous[operation]!;
      const after = next[operation]!;
      next[before] = after;
      previous[after] = before;
    },
    putBack(operation) {
      next[previous[operation]!] = operation;
      previous[next[operation]!] = operation;
    },
  };
}
