/**
 * Reserves threads for one kind of work, so that slow operations of another kind cannot occupy all
 * of them.
 */
import type { Generator } from '../seams/generator.ts';
import { any } from './any.ts';
import { onThreads } from './on-threads.ts';

/**
 * The first threads run the first generator, the next ones the second, and the remaining ones
 * `rest`: `reserve([[5, writes], [2, scans]], reads)`. Done when all generators are.
 */
export function reserve(
  shares: readonly (readonly [threads: number, generator: Generator])[],
  rest: Generator,
): Generator {
  let reservedCount = 0;
  const parts = shares.map(([count, generator]) => {
    const from = reservedCount;
    reservedCount += count;
    const to = reservedCount;
    return onThreads((_, index) => index >= from && index < to, generator, 'reserved');
  });
  return any(
    ...parts,
    onThreads((_, index) => index >= reservedCount, rest, 'remaining'),
  );
}
