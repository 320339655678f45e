/** Tells an exception in dsp from a failure of a node, so that the node is not blamed for it. */
import { isThrownByDsp } from './origin.ts';

/** A `TypeError` with a cause is how `fetch` reports a failed connection. */
export const isOwnBug = (thrown: unknown): boolean =>
  [TypeError, ReferenceError, RangeError].some(
    (type) => thrown instanceof type && thrown.cause === undefined,
  ) && isThrownByDsp(thrown);
