/**
 * The options that bound the size of a node's log, and the number of entries that follows from
 * them. A node reports that number as the limit of its log, so that a leak can be detected.
 *
 * `samples` are other valid values of an option, which tests run with.
 */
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
 * How many snapshot intervals the log may grow by without a new snapshot. A snapshot that is due is
 * skipped while the previous one is still being written, which can happen repeatedly on a slow
 * disk.
 */
const skippedSnapshotsMax = 10;

/** A lower bound for the size of an entry on disk, to convert a segment's bytes into entries. */
const entryBytesMin = 40;

/**
 * The most entries that an idle node's log can have. It is the sum of the entries that no snapshot
 * covers yet, those kept below the snapshot for lagging followers, and one segment file, because
 * only whole files are discarded.
 */
export const logEntriesMax = (options: LogBounds, keptBelowSnapshot: number): number =>
  options['snapshot-after-entries'] * skippedSnapshotsMax +
  keptBelowSnapshot +
  Math.ceil(options['segment-bytes-max'] / entryBytesMin);
