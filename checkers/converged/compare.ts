/** Compares the last results that several nodes returned for the same read. */
import { type LastResult, serializeResult } from './last-results.ts';

/**
 * `contradicting`: two nodes had different results at the same moment. `changing`: the results
 * differ, possibly because of a write between the reads. `reordered`: they are lists with the same
 * elements in different orders, and it is unknown whether order matters.
 */
export type NodeAgreement = 'alike' | 'reordered' | 'changing' | 'contradicting';

/** `anyOrder` is undefined if it is unknown whether the order of a list matters. */
export function compareNodeResults(
  results: readonly LastResult[],
  anyOrder?: boolean,
): NodeAgreement {
  const allEqualBy = (serialize: (value: unknown) => string) =>
    new Set(results.map(({ value }) => serialize(value))).size <= 1;
  if (allEqualBy(serializeResult)) return 'alike';
  if (anyOrder !== false && allEqualBy(serializeUnordered)) return anyOrder ? 'alike' : 'reordered';
  const serialize = anyOrder === true ? serializeUnordered : serializeResult;
  // Each node had its value from `sinceNs` to `untilNs`. Look for different values whose periods
  // overlap.
  const isContradiction = results.some((one) =>
    results.some(
      (other) =>
        serialize(one.value) !== serialize(other.value) &&
        Math.max(one.sinceNs, other.sinceNs) <= Math.min(one.untilNs, other.untilNs),
    ),
  );
  return isContradiction ? 'contradicting' : 'changing';
}

/** Whether the results are equal, apart from the order of a list. */
export const areAlike = (values: readonly unknown[]): boolean =>
  new Set(values.map(serializeUnordered)).size <= 1;

const serializeUnordered = (value: unknown): string =>
  Array.isArray(value) ? value.map(serializeResult).toSorted().join() : serializeResult(value);
