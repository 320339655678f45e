/** Finds the reads of an eventually consistent counter that must include every increment. */
import type { Operation } from '../../src/core/history/operation.ts';
import { nsPerMs } from '../../src/core/time.ts';
import type { Ending } from '../claims/ending.ts';

const settlingNsMin = 1000 * nsPerMs;

/**
 * If `converged` compares the nodes, it reports lagging ones, so only the last read counts here.
 */
export function finalReadsOf(operations: readonly Operation[], ending: Ending): Operation[] {
  const reads = ending.finalReadsIn(operations) ?? inferFinalReads(operations);
  return ending.awaitsAgreement ? reads.slice(-1) : reads;
}

/**
 * The last operation of each client, if it is a read that began after all increments. Tests pause
 * to let the system converge, so reads before the longest such pause may still be stale.
 */
function inferFinalReads(operations: readonly Operation[]): Operation[] {
  const quietFrom = operations
    .filter(({ f }) => f !== 'read')
    .reduce((last, each) => Math.max(last, each.completeIndex ?? each.invokeIndex), -1);
  let settledFrom = quietFrom + 1;
  let longestNs = settlingNsMin;
  for (const [i, { invokeIndex, callNs }] of operations.entries()) {
    const pauseNs = callNs - (operations[i - 1]?.callNs ?? callNs);
    if (invokeIndex > quietFrom && pauseNs >= longestNs) {
      settledFrom = invokeIndex;
      longestNs = pauseNs;
    }
  }
  const lastByClient = new Map(operations.map((each) => [each.process, each]));
  return [...lastByClient.values()].filter(
    ({ invokeIndex, outcome }) => invokeIndex >= settledFrom && outcome === 'ok',
  );
}
