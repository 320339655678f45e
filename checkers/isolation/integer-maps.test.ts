import { expect, test } from 'vitest';
import { seededRandom } from '../../src/core/random.ts';
import { addMap, getOrSet, integerMaps } from './integer-maps.ts';

test.each([1, -1, 2 ** 16, 1_000_003])(
  'maps that grow side by side answer as a Map does, for multiples of %i',
  (stride) => {
    const random = seededRandom(`maps ${stride}`);
    const maps = integerMaps(0);
    const plain = new Map<string, number>();
    const [answers, expected]: [number[], number[]] = [[], []];
    for (let next = 0; next < 20_000; next++) {
      if (next % 200 === 0) addMap(maps);
      const map = random.integer(0, maps.count - 1);
      const integer = Math.imul(random.integer(0, 500), stride);
      const name = `${map} ${integer}`;
      if (!plain.has(name)) plain.set(name, next);
      answers.push(getOrSet(maps, map, integer, next));
      expected.push(plain.get(name)!);
    }
    expect(answers).toEqual(expected);
  },
);
