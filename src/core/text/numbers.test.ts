import { expect, test } from 'vitest';
import { grouped } from './numbers.ts';

test.each([0, 7, 999, 1000, -1000, -100, 12_345, 123_456, 1_234_567, 2 ** 53, 1234.5, Infinity])(
  '%d is grouped as the English locale groups it',
  (number) => {
    expect(grouped(number)).toBe(number.toLocaleString('en'));
  },
);
