/** Lists can be restored from their encoding unchanged. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { growingColumns, numberOfValue } from './entry-columns.ts';
import { HistoryTooLarge, isList, valueOf } from './lists.ts';

const { tree } = fc.letrec<{ tree: unknown }>((tie) => ({
  tree: fc.oneof(
    { maxDepth: 4 },
    fc.constantFrom<unknown>(null, true, 'r', 'append', 0, -0, 1, 2, -1, 2 ** 40, 0.5),
    fc.array(tie('tree'), { maxLength: 4 }),
  ),
}));
const list = fc.array(tree, { maxLength: 4 });

test('lists survive a round trip', async () => {
  await fc.assert(
    fc.property(fc.array(list, { maxLength: 6 }), (all) => {
      const columns = growingColumns(1);
      const numbers: number[] = [];
      for (const each of all) {
        numbers.push(numberOfValue(columns, each));
        expect(isList(numbers.at(-1)!)).toBe(true);
      }
      const out = numbers.map((number) => valueOf(columns.values, columns.lists, number));
      expect(out).toStrictEqual(all);
    }),
  );
});

test('rejects a list that exceeds the memory limit', () => {
  const columns = growingColumns(1, 1000, 16);
  expect(() => numberOfValue(columns, [1, 2, 3, 4, 5, 6])).toThrowError(HistoryTooLarge);
});

test('a zero and a negative zero are not the same', () => {
  const columns = growingColumns(1);
  numberOfValue(columns, [0, -0]);
  const other = numberOfValue(columns, [-0, 0]);
  expect(valueOf(columns.values, columns.lists, other)).toStrictEqual([-0, 0]);
});

test('a list that is too deep stays as it is', () => {
  let deep: unknown = [];
  for (let depth = 0; depth < 100_000; depth++) deep = [deep];
  const columns = growingColumns(1);
  const number = numberOfValue(columns, deep);
  let left = valueOf(columns.values, columns.lists, number);
  for (let depth = 0; depth < 100_000; depth++) left = (left as unknown[])[0];
  expect(left).toEqual([]);
});
