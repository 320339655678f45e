/**
 * A map from whole numbers to whole numbers that takes four bytes an entry where the keys are close
 * together.
 */
export interface NumbersByPlace {
  /**
   * Stores the number, which is not 0, unless the place is taken. Returns the earlier number, or 0.
   */
  put(place: number, number: number): number;
}

/** An empty map. The numbers stored are whole ones from 1 to 2³² - 1. */
export function numbersByPlace(): NumbersByPlace {
  const pages = new Map<number, Uint32Array>();
  return {
    put(place, number) {
      const page = Math.floor(place / pageLength);
      let numbers = pages.get(page);
      if (numbers === undefined) pages.set(page, (numbers = new Uint32Array(pageLength)));
      const at = place - page * pageLength;
      const known = numbers[at]!;
      if (known === 0) numbers[at] = number;
      return known;
    },
  };
}

const pageLength = 2 ** 12;
