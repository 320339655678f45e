import { expect, test } from 'vitest';
import { pagedIntMap } from './paged-int-map.ts';

test('keeps the first value of each key, however sparse the keys are', () => {
  const numbers = pagedIntMap();
  const places = [0, 1, 4095, 4096, 4097, 2 ** 40, -1];
  expect(places.map((place, i) => numbers.put(place, i + 1))).toEqual(places.map(() => 0));
  expect(places.map((place) => numbers.put(place, 9))).toEqual([1, 2, 3, 4, 5, 6, 7]);
});
