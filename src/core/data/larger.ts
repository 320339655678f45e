/** A copy of the array with twice its length, and at least `least`. */
export function larger(old: Int32Array, least = 0): Int32Array<ArrayBuffer> {
  const copy = new Int32Array(Math.max(2 * old.length, least));
  copy.set(old);
  return copy;
}
