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
  /** Whether a write resolves only when the mark after it is durable too. */
  readonly syncsMarks: boolean;
  readonly replay: ReplayFile;
}
