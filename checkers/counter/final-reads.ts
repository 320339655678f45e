/** Finds the reads of an eventually consistent counter that must include every increment. */
import type { Operation } from '../../src/core/history/operation.ts';
import { nsPerMs } from '../../src/core/time.ts';
import type { HistoryEnding } from '../claims/ending.ts';

/** The shortest gap between two calls that counts as a pause for convergence. */
const settlingNsMin = 1000 * nsPerMs;

/**
 * Returns the final reads, which are inferred if the history does not mark them. If the run
 * repeated them until the nodes agreed, only the last one counts, because the checker `converged`
 * reports nodes that lag.
 */
export function finalReadsOf(operations: readonly Operation[], ending: HistoryEnding): Operation[] {
  const reads = ending.finalReadsIn(operations) ?? inferFinalReads(operations);
  return ending.awaitsAgreement ? reads.slice(-1) : reads;
}

/**
 * The last operation of each client, if it is a read that began after all increments. Tests pause
 * to let the system converge, so reads before the longest such pause may still be stale.
 */
function inferFinalReads(operations: readonly Operation[]): Operation[] {
  const lastWriteIndex = operations
    .filter(({ f }) => f !== 'read')
    .reduce((last, each) => Math.max(last, each.completeIndex ?? each.invokeIndex), -1);
  // The history index from which reads are final: after the longest pause that follows all writes.
  let settledFrom = lastWriteIndex + 1;
  let longestNs = settlingNsMin;
  for (const [i, { invokeIndex, callNs }] of operations.entries()) {
    const pauseNs = callNs - (operations[i - 1]?.callNs ?? callNs);
    if (invokeIndex > lastWriteIndex && pauseNs >= longestNs) {
      settledFrom = invokeIndex;
      longestNs = pauseNs;
    }
  }
  const lastByClient = new Map(operations.map((each) => [each.process, each]));
  return [...lastByClient.values()].filter(
    ({ invokeIndex, outcome }) => invokeIndex >= settledFrom && outcome === 'ok',
  );
}
