/**
 * Finds the reads at the end of a set's history that must each have every element.
 *
 * Final reads usually overlap, so their order says nothing:
 *
 *   add 1 at n1, add 2 at n2; then n1 reads [1] while n2 reads [2]
 *
 * For each element the read that has it may have been the last one, yet neither element has spread.
 */
import type { Operation } from '../../src/core/history/operation.ts';
import type { HistoryEnding } from '../claims/ending.ts';
import type { SetRead } from './elements.ts';

export interface FinalRound {
  readonly reads: readonly SetRead[];
  /** The history says which reads are final; otherwise they are inferred. */
  readonly isRecorded: boolean;
  /** An element that one of the reads lacks is lost; otherwise it may still be on its way. */
  readonly provesLoss: boolean;
}

export function finalRoundOf(
  operations: readonly Operation[],
  reads: readonly SetRead[],
  ending: HistoryEnding,
): FinalRound {
  const recorded = ending.finalReadsIn(operations);
  if (recorded === undefined) return inferredRound(operations, reads);
  const finalReads = new Set(recorded);
  return {
    reads: reads.filter(({ operation }) => finalReads.has(operation)),
    isRecorded: true,
    // If the run waited for the nodes to agree, the checker `converged` judges a node that lags.
    provesLoss: !ending.awaitsAgreement,
  };
}

/**
 * The reads that began after all adds and that no read follows, if there are several. A load may
 * also happen to end like that, so they prove a loss only if every client that is still running
 * ends with a read after all adds.
 */
function inferredRound(operations: readonly Operation[], reads: readonly SetRead[]): FinalRound {
  const addsEnd = operations
    .filter(({ f }) => f === 'add')
    .reduce((last, add) => Math.max(last, add.completeIndex ?? add.invokeIndex), -1);
  const lastInvoked = reads.at(-1)?.operation.invokeIndex ?? Infinity;
  const lastByClient = new Map(operations.map((each) => [each.process, each]));
  const last = reads.filter(
    ({ operation, completedAt }) => operation.invokeIndex > addsEnd && completedAt > lastInvoked,
  );
  return {
    reads: last.length > 1 ? last : [],
    isRecorded: false,
    provesLoss: lastByClient
      .values()
      .every(({ outcome, invokeIndex }) => outcome === 'info' || invokeIndex > addsEnd),
  };
}
