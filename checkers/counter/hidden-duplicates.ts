/**
 * Counts the adds that could have been applied twice without any read leaving its bounds. An add of
 * unknown outcome widens the bounds of all later reads, and may stand in for a duplicate.
 */
import type { Operation } from '../../src/core/history/operation.ts';
import { amountOf, type Bounds } from './bounds.ts';

/**
 * Returns the count. A duplicate is hidden if its amount fits into the bounds of every read that
 * had to include the add. Adds that no read had to include are not counted: narrower bounds would
 * not have helped.
 */
export function hiddenDuplicates(
  adds: readonly Operation[],
  { reads, acknowledged }: Bounds,
): number {
  // `narrowest[n]` is the least width of bounds among the reads that require exactly the first n
  // acknowledged adds.
  const narrowest = new Float64Array(acknowledged.length + 1).fill(Infinity);
  for (const { required, lower, upper } of reads)
    narrowest[required] = Math.min(narrowest[required]!, upper - lower);
  // Going backwards, `width` is the least width among all reads that require the add at `rank`.
  let hidden = 0;
  let width = Infinity;
  for (let rank = acknowledged.length - 1; rank >= 0; rank--) {
    width = Math.min(width, narrowest[rank + 1]!);
    if (width < Infinity && fitsIn(acknowledged[rank]!, width)) hidden++;
  }
  const last = reads.at(-1);
  if (last === undefined) return hidden;
  // The bounds already allow an add of unknown outcome once, so its duplicate needs as much again.
  const unknown = adds.filter(
    (add) =>
      add.outcome === 'info' &&
      add.invokeIndex < last.operation.completeIndex! &&
      fitsIn(add, (last.upper - last.lower) / 2),
  );
  return hidden + unknown.length;
}

function fitsIn(add: Operation, width: number): boolean {
  const amount = Math.abs(amountOf(add));
  return amount > 0 && amount <= width;
}
