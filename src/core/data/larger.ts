/** A copy of the array with twice its length, and at least `lengthMin`. */
export function grownCopy(old: Int32Array, lengthMin = 0): Int32Array<ArrayBuffer> {
  const copy = new Int32Array(Math.max(2 * old.length, lengthMin));
  copy.set(old);
  return copy;
}
