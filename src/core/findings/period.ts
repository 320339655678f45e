/**
 * A period during which something held for a client, as data that a report can draw: `{ periods }`
 * in the details of a finding, where several are compared on one axis of true time.
 */
import type { ProcessId } from '../history/entry.ts';

export interface Period {
  /** The index of the invocation whose return began the period. */
  readonly invokeIndex: number;
  readonly process: ProcessId;
  /** In a few words: `held the lock with token 7`. */
  readonly description: string;
  readonly fromNs: number;
  /** Absent where the end is unknown. */
  readonly untilNs?: number;
}
