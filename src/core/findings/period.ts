/**
 * A time span in which something was true for a client, such as holding a lock. A finding lists
 * several as `{ periods }` in its details, and the report draws them on one time axis.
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
