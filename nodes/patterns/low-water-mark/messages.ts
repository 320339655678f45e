/** The messages for sending a snapshot to a follower that needs discarded entries. */
import type { LogPosition } from '../write-ahead-log/entry.ts';

/** A part of the snapshot at `at`: small, so that it does not delay later messages. */
export interface SnapshotChunk {
  readonly kind: 'snapshot-chunk';
  /**
   * The number of the append that the snapshot replaces; the last chunk is acknowledged like that
   * append.
   */
  readonly number: number;
  readonly at: LogPosition;
  /** The offset of `text` in the whole snapshot. */
  readonly from: number;
  readonly text: string;
  readonly isLast: boolean;
}

/** The follower has this much of the snapshot. */
export interface SnapshotReceived {
  readonly kind: 'snapshot-received';
  readonly at: LogPosition;
  readonly received: number;
}
