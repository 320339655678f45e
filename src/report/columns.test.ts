import { fc, test as propertyTest } from '@fast-check/vitest';
import { describe, expect, test } from 'vitest';
import { packColumn, deltaDecode, deltaEncode, unpackColumn } from './columns.ts';

const limit = 2 ** 51;

describe('a packed column', () => {
  propertyTest.prop([fc.array(fc.integer({ min: -limit, max: limit }))])(
    'gives back what was packed',
    (numbers) => {
      expect([...unpackColumn(packColumn(numbers), numbers.length)]).toEqual(numbers);
    },
  );

  propertyTest.prop([fc.array(fc.integer())])('running sums undo steps', (numbers) => {
    expect([...deltaDecode(Float64Array.from(deltaEncode(numbers)))]).toEqual(numbers);
  });

  test('takes one byte for each small step', () => {
    expect(packColumn(Array.from({ length: 3000 }, () => 5)).length).toBe(4000);
  });

  test('refuses fractions, and numbers that are too large to be exact', () => {
    expect(() => packColumn([0.5])).toThrow('0.5 does not fit');
    expect(() => packColumn([limit * 2])).toThrow('does not fit');
  });

  test('is rejected if it holds fewer or more numbers than expected', () => {
    expect(() => unpackColumn(packColumn([1, 2]), 3)).toThrow('has 2 numbers, not 3');
    expect(() => unpackColumn(packColumn([1, 2]), 1)).toThrow('more than 1');
  });
});
