import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { PersistentArray } from './persistent-array.ts';

test('deriving a list never changes the original', async () => {
  const changes = fc.array(fc.tuple(fc.nat(1000), fc.nat(9)), { maxLength: 50 });
  await fc.assert(
    fc.property(changes, (all) => {
      const lists = [{ places: new PersistentArray<number>(), items: new Map<number, number>() }];
      for (const [place, item] of all) {
        const { places, items } = lists.at(-1)!;
        lists.push({ places: places.with(place, item), items: new Map(items).set(place, item) });
      }
      for (const { places, items } of lists)
        for (const [place] of all) expect(places.at(place)).toBe(items.get(place));
    }),
  );
});
