/** The options that bound the size of a log, and the most entries that an idle node's log has. */
import type { WholeNumber } from './options.ts';

export const logBounds = {
  'snapshot-after-entries': {
    default: 50_000,
    description: 'a snapshot is taken whenever the log has grown by this many entries',
    samples: [1, 20],
  },
  'segment-bytes-max': {
    default: 8_000_000,
    description: 'the size in bytes at which the log continues in another file',
    samples: [1, 1000],
  },
} satisfies Record<string, WholeNumber>;

export type LogBounds = Readonly<Record<keyof typeof logBounds, number>>;

/**
 * A snapshot is skipped while the previous one is being written: at most this often on a slow disk.
 */
const snapshotsLeftOutMax = 10;

/** Smaller than any entry on disk. */
const entryBytesMin = 40;

/** Entries that no snapshot covers, entries kept below a snapshot, and the rest of a segment. */
export const logEntriesMax = (options: LogBounds, keptBelowSnapshot: number): number =>
  options['snapshot-after-entries'] * snapshotsLeftOutMax +
  keptBelowSnapshot +
  Math.ceil(options['segment-bytes-max'] / entryBytesMin);
