/**
 * How many cases the long tests try: 5 % in `npm test`, all in `npm run test:long`, which sets
 * `DSP_TEST_SIZE=1`. A larger size is a longer search: `DSP_TEST_SIZE=30` tries thirty times as
 * many random cases.
 */
import { seededRandom } from '../../src/core/random.ts';

const size = Number(process.env['DSP_TEST_SIZE'] ?? 0.05);
if (!(size > 0)) throw new RangeError('DSP_TEST_SIZE must be a number above 0');

/** How many cases to try, of the given number at full size. */
export const scaled = (count: number): number => Math.ceil(count * size);

/** All items at full size; below it a random sample, which is the same in every run. */
export function* sampled<T>(items: Iterable<T>): Generator<T> {
  const random = seededRandom('sample');
  for (const item of items) if (size >= 1 || random.chance(size)) yield item;
}
