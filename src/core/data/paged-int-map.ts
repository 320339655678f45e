/** A map from integers to integers that takes four bytes per entry if the keys are dense. */
export interface PagedIntMap {
  /** Stores a non-zero value unless the key is present. Returns the existing value, or 0. */
  put(key: number, value: number): number;
}

/** An empty map. Values are integers from 1 to 2³² - 1. */
export function pagedIntMap(): PagedIntMap {
  const pages = new Map<number, Uint32Array>();
  return {
    put(key, value) {
      const page = Math.floor(key / pageLength);
      let numbers = pages.get(page);
      if (numbers === undefined) pages.set(page, (numbers = new Uint32Array(pageLength)));
      const offset = key - page * pageLength;
      const existing = numbers[offset]!;
      if (existing === 0) numbers[offset] = value;
      return existing;
    },
  };
}

const pageLength = 2 ** 12;
