/**
 * Matches an applied log entry to the waiting request that the entry was created for.
 *
 * The entry's index alone is not enough:
 *   leader A appends request 7 as entry 5, and is cut off before any other member has it;
 *   leader B commits another request as entry 5; later A receives it, and applies it.
 * Matched by the index, request 7 would be reported as done, although it is in no log.
 * Source: Students' Guide to Raft, "Applying client operations".
 */
import { correlationId, type RequestId } from '../idempotent-receiver/idempotent-receiver.ts';
import type { LogIndex } from '../write-ahead-log/entry.ts';

/** An entry of the log, and the request in it. */
export interface RequestEntry {
  readonly index: LogIndex;
  readonly request: RequestId;
}

/** The key under which the request waits for its entry. */
export type Correlation = (entry: RequestEntry) => string;

export const correlation: Correlation = ({ request }) => correlationId(request);
