/**
 * Joins the responses of a watch into stretches: runs of responses that certainly follow one
 * another.
 *
 * A lost response may have contained any events, and for two concurrent requests it is unknown
 * which the server handled first. So a response continues the previous one only if all earlier
 * requests of the watch got theirs, and there was no concurrent request. Resuming a watch starts a
 * new stretch.
 *
 *   watch 1: [event 1], a lost response, [event 3]     <- event 2 is not missing
 *
 * A response may also be the last revision whose events are no longer kept. The watch continues
 * after it, and from there on no event may be missing.
 */
import { addTo } from '../claims/groups.ts';
import type { Operation } from '../../src/core/history/operation.ts';
import { unexpectedValueError } from '../claims/values.ts';
import { compactedIn, watchEventsOf, type WatchEvent } from './events.ts';

/** Responses of one watch, each of which continues the previous one. */
export interface Stretch {
  readonly watch: string;
  /**
   * The first requested revision; absent if the watch was just created, or its position is unknown.
   */
  readonly from: number | undefined;
  /** The watched key; absent for all keys. */
  readonly key: string | undefined;
  readonly events: WatchEvent[];
}

/**
 * A `watch` operation has the argument `{watch, from}`. `watch` names the watch, and may be left
 * out if the process has only one. `from` is the first revision, if the watch is created or
 * resumed. The result is a list of `[revision, key, value]`, or `{compacted}`.
 */
export function stretchesOf(operations: readonly Operation[]): Stretch[] {
  const watches = new Map<string, WatchRequest[]>();
  for (const operation of operations) {
    if (operation.f !== 'watch' || operation.outcome === 'fail') continue;
    const request = requestOf(operation);
    addTo(watches, JSON.stringify([request.watch, operation.key]), request);
  }
  return [...watches.values()].flatMap(stretchesOfOne);
}

interface WatchRequest {
  readonly operation: Operation;
  readonly watch: string;
  readonly from: number | undefined;
}

function requestOf(operation: Operation): WatchRequest {
  const { input, process } = operation;
  const { watch = process, from } = (input ?? {}) as { watch?: unknown; from?: unknown };
  const isNamed = typeof watch === 'string' || typeof watch === 'number';
  const isValidFrom = from === undefined || from === null || Number.isSafeInteger(from);
  if (!isNamed || !isValidFrom) throw unexpectedValueError(operation, input, '{watch, from}');
  return { operation, watch: String(watch), from: (from as number | null) ?? undefined };
}

/** Splits the requests of one watch, which are in invocation order, into stretches. */
function stretchesOfOne(requests: readonly WatchRequest[]): Stretch[] {
  const stretches: Stretch[] = [];
  // The stretch that the next response may continue, if any.
  let current: Stretch | undefined;
  // Whether a lost response has made the watch's position unknown.
  let isPositionLost = false;
  // The history index at which the last of the earlier requests ended.
  let latestEnd = -1;
  for (const [i, { operation, watch, from }] of requests.entries()) {
    const endIndex = operation.completeIndex ?? Infinity;
    const nextInvokeIndex = requests[i + 1]?.operation.invokeIndex ?? Infinity;
    // Whether no other request of this watch overlaps this one.
    const isAlone = latestEnd < operation.invokeIndex && endIndex < nextInvokeIndex;
    latestEnd = Math.max(latestEnd, endIndex);
    // A request that names its first revision fixes the position again, as does a compaction.
    if (isAlone && from !== undefined) isPositionLost = false;
    if (operation.outcome === 'info') isPositionLost = true;
    if (operation.outcome === 'info') continue;
    const events = watchEventsOf(operation);
    const compacted = compactedIn(operation.output);
    if (compacted !== undefined && isAlone) isPositionLost = false;
    // A plain response at a known position continues the stretch. Any other begins a new one.
    if (isAlone && !isPositionLost && from === undefined && compacted === undefined && current) {
      current.events.push(...events);
      continue;
    }
    const key = operation.key === undefined ? undefined : String(operation.key);
    const begin = compacted === undefined ? from : compacted + 1;
    const stretch = { watch, from: isAlone ? begin : undefined, key, events };
    stretches.push(stretch);
    current = isAlone && !isPositionLost ? stretch : undefined;
  }
  return stretches;
}
