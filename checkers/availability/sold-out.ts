/**
 * Recognises a service that refuses an operation for good because the load has used something up.
 *
 * The status alone proves nothing: a lock that a killed node never released gives 409 too. So
 * the change from successes to refusals must have happened while no fault was active, and also at
 * the node of the last success.
 */
import { faultTimeline } from '../../src/core/faults/timeline.ts';
import type { Entry } from '../../src/core/history/entry.ts';
import { eachEntry, type HistoryEntries, marksIn } from '../../src/core/history/entry-columns.ts';
import { entryPairsOf } from '../../src/core/history/operation.ts';
import { isRefusal, isUnreached } from './error-classes.ts';
import { isRead, operationKindOf } from './kinds.ts';

/**
 * The last success must be followed by this many refusals in a row. Fewer may come from clients
 * that merely lost a race against other clients.
 */
const refusalsMin = 10;

/** `refusals` are the last results of the clients that had no success after healing. */
export const isSoldOut = (refusals: readonly Entry[], history: HistoryEntries): boolean =>
  refusals.every(isAboutState) &&
  [...new Set(refusals.map(operationKindOf))].every(
    (kind) => !isRead(kind) && ranOutWithoutFault(kind, history),
  );

/**
 * Whether the refusal is about the state of the business data. 400, 401, 404 and 429 do not count,
 * because services also return them for broken pools, sessions and data.
 */
const isAboutState = (entry: Entry): boolean =>
  isRefusal(entry) && /^HTTP (?:402|409|410|422)\b|sold.?out|out.of.stock/i.test(entry.error ?? '');

/** Whether the last success of this kind and the refusals after it overlap no fault. */
function ranOutWithoutFault(kind: string, history: HistoryEntries): boolean {
  // The last success (with the index of its invocation), and the first failures after it.
  let success: Pick<Entry, 'index' | 'node'> | undefined;
  let following: Entry[] = [];
  let isRefusedAtSameNode = false;
  for (const [invoke, completion] of entryPairsOf(eachEntry(history))) {
    if (completion === undefined || operationKindOf(invoke) !== kind) continue;
    if (completion.type === 'ok') {
      success = { ...completion, index: invoke.index };
      following = [];
      isRefusedAtSameNode = false;
    } else if (following.length === 0 || !isUnreached(completion)) {
      // Requests that did not arrive are skipped, unless one directly follows the success.
      if (following.length < refusalsMin) following.push(completion);
      isRefusedAtSameNode ||= completion.node === success?.node && isAboutState(completion);
    }
  }
  if (success === undefined || !isRefusedAtSameNode) return false;
  if (following.length < refusalsMin || !following.every(isAboutState)) return false;
  const from = success.index;
  const to = Math.max(...following.map(({ index }) => index));
  return faultTimeline(marksIn(history)).every(
    ({ outcome, start, stop }) =>
      outcome === 'skipped' ||
      start.invoke.index > to ||
      (stop?.completion?.index ?? Infinity) < from,
  );
}
