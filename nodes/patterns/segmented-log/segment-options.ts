/** What a segmented log needs to read and write its files. */
import type { Env } from '../../sdk/env.ts';
import type { LogPosition } from '../write-ahead-log/entry.ts';
import type { ReplayFile } from '../write-ahead-log/replay.ts';

export type SegmentEnv = Pick<Env, 'files' | 'trace' | 'log'>;

export interface SegmentOptions {
  /** A segment is full when it has this many bytes. */
  readonly bytesMax: number;
  /** The newest snapshot: segments without any entry after it are not read. */
  readonly snapshot: LogPosition;
  /**
   * After each write, a mark is appended: a record that says up to which entry the log is durable.
   * If this is set, the write resolves only when that mark is synced too.
   */
  readonly syncsMarks: boolean;
  /** Parses one file into its entries, and detects a torn or damaged end. */
  readonly replay: ReplayFile;
}
