/** Finds transfers that could explain a wrong total, by being half applied or counted twice. */
import { fields } from '../../src/core/data/fields.ts';
import type { Operation } from '../../src/core/history/operation.ts';
import type { Balances } from './balances.ts';

/**
 * Returns the transfers since the last correct read whose amount equals the error in the total, the
 * latest first.
 */
export function suspectTransfers(
  wrong: Balances,
  reads: readonly Balances[],
  operations: readonly Operation[],
  expected: number,
): Operation[] {
  const read = wrong.operation;
  const lastRight = reads.findLast(
    ({ total, operation }) => total === expected && operation.completeIndex! < read.invokeIndex,
  );
  const since = lastRight?.operation.invokeIndex ?? -1;
  return operations
    .filter(
      ({ f, input, outcome, invokeIndex, completeIndex }) =>
        f === 'transfer' &&
        fields(input)['amount'] === Math.abs(wrong.total - expected) &&
        invokeIndex < read.completeIndex! &&
        (outcome === 'info' || completeIndex! > since),
    )
    .toSorted((a, b) => b.invokeIndex - a.invokeIndex);
}
