/**
 * Counts the elements that a queue has lost, from the moments at which it was seen empty.
 *
 * At such a moment, every acknowledged element that was never returned must have been removed by an
 * operation of unknown outcome that had started by then: one by each dequeue, any number by a
 * drain. The elements beyond what these can have removed are lost.
 */
import { firstWhere } from '../../src/core/data/sorted.ts';
import type { Operation } from '../../src/core/history/operation.ts';
import { type QueueElement, operationsFindingEmpty } from './elements.ts';

export interface Missing {
  /** The operation that found the queue empty. */
  readonly empty: Operation;
  /** The acknowledged enqueues of elements that had not been returned. */
  readonly enqueues: readonly Operation[];
  /** How many of these cannot have been removed; zero or negative if all may have been. */
  readonly lost: number;
}

/**
 * The moment with the most lost elements, or else the last one at which the queue was seen empty;
 * undefined if it never was.
 */
export function missingFrom(
  operations: readonly Operation[],
  elements: readonly QueueElement[],
): Missing | undefined {
  // The acknowledged enqueues that no dequeue or drain ever matched, in order of completion.
  const surplus = elements
    .flatMap(({ acknowledged, taken }) => acknowledged.toSorted(byCompletion).slice(taken.length))
    .toSorted(byCompletion);
  // This and the following positions are history indexes.
  const acknowledgedAt = surplus.map(({ completeIndex }) => completeIndex!);
  const unknownRemovals = operations.filter(
    ({ f, outcome }) => f !== 'enqueue' && outcome === 'info',
  );
  const dequeuesAt = unknownRemovals
    .filter(({ f }) => f === 'dequeue')
    .map((each) => each.invokeIndex);
  const firstUnknownDrainAt =
    unknownRemovals.find(({ f }) => f === 'drain')?.invokeIndex ?? Infinity;
  let worst: Missing | undefined;
  for (const empty of operationsFindingEmpty(operations)) {
    const ended = empty.completeIndex!;
    const missingCount = countBelow(acknowledgedAt, empty.invokeIndex);
    const removableCount = firstUnknownDrainAt < ended ? Infinity : countBelow(dequeuesAt, ended);
    const lost = missingCount - removableCount;
    if (worst === undefined || lost > worst.lost || worst.lost <= 0)
      worst = { empty, enqueues: surplus.slice(0, missingCount), lost };
  }
  return worst;
}

const byCompletion = (a: Operation, b: Operation): number => a.completeIndex! - b.completeIndex!;

const countBelow = (sorted: readonly number[], limit: number): number =>
  firstWhere(0, sorted.length, (i) => sorted[i]! >= limit);
