/** The largest group of items with the same key; the first one if several are equally large. */
export const largestGroup = <T>(items: readonly T[], keyOf: (item: T) => unknown): T[] =>
  Map.groupBy(items, keyOf)
    .values()
    .reduce((largest, each) => (each.length > largest.length ? each : largest), []);
