/** The transfer that a wrong total points to: half of it is missing, or it was counted twice. */
import { fields } from '../../src/core/data/fields.ts';
import type { Operation } from '../../src/core/history/operation.ts';
import type { Balances } from './balances.ts';

/**
 * The transfers since the last read with the total `due` whose amount is the difference, the latest
 * first.
 */
export function suspectsOf(
  wrong: Balances,
  reads: readonly Balances[],
  operations: readonly Operation[],
  due: number,
): Operation[] {
  const read = wrong.operation;
  const lastRight = reads.findLast(
    ({ total, operation }) => total === due && operation.completeIndex! < read.invokeIndex,
  );
  const since = lastRight?.operation.invokeIndex ?? -1;
  return operations
    .filter(
      ({ f, input, outcome, invokeIndex, completeIndex }) =>
        f === 'transfer' &&
        fields(input)['amount'] === Math.abs(wrong.total - due) &&
        invokeIndex < read.completeIndex! &&
        (outcome === 'info' || completeIndex! > since),
    )
    .toSorted((a, b) => b.invokeIndex - a.invokeIndex);
}
