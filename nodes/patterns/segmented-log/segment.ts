/** One file of a segmented log: its name, and the two rules that planted bugs replace. */
import { logIndex, type LogIndex, type LogPosition } from '../write-ahead-log/entry.ts';
import type { Replayed } from '../write-ahead-log/replay.ts';

export interface Segment {
  /** The number in the file's name: the index of its first entry. */
  readonly base: LogIndex;
  readonly name: string;
  bytes: number;
}

export interface SegmentRules {
  /** The base of a segment that begins after this entry. */
  baseAfter(last: LogPosition): LogIndex;
  /** Whether a crash interrupted the creation of this file. */
  isUnfinished(replayed: Replayed, isLast: boolean): boolean;
}

/**
 * A file begins with a header record, and `head` is 0 if that cannot be read. Then either a crash
 * interrupted the file's creation, which only the last file can show, or it is damaged. It counts
 * as damaged if valid records follow, because the header is synced before anything else is written.
 */
export const correctRules: SegmentRules = {
  baseAfter: ({ index }) => logIndex(index + 1),
  isUnfinished: ({ head, tail }, isLast) => isLast && head === 0 && tail.kind !== 'damaged',
};

const prefix = 'log-';

/** Names sort like their numbers. */
export const segmentName = (base: LogIndex): string => `${prefix}${String(base).padStart(10, '0')}`;

/** The bases of the log's files among these names, in order. Unfinished copies do not count. */
export const basesAmong = (names: readonly string[]): LogIndex[] =>
  names
    .filter((name) => name.startsWith(prefix) && /\d$/.test(name))
    .map((name) => logIndex(Number(name.slice(prefix.length))))
    .toSorted((a, b) => a - b);
