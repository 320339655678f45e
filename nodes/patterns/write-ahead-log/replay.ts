/**
 * Replay: which entries a log file has after a crash.
 *
 * A crash may leave the last write torn: truncated, or with a hole where a block never reached the
 * disk. None of its entries was acknowledged, so they are removed. Any other damage affects
 * acknowledged entries. Removing those would silently lose writes, so the node must refuse to
 * start. Both look the same where the damage begins:
 *   write 1 has entries 1 2 and was synced; write 2 has 3 4 5, and the power fails.
 *   1 2 3 ✗ 5 on the disk is a torn write 2: cut from 4 on, and nothing acknowledged is lost.
 *   1 ✗ 3 4 5 is damage: entry 2 was durable.
 * So each record contains the index up to which entries were durable when it was written. Damage at
 * entry i is a torn write, unless a valid record after it shows that i was durable.
 *
 * A mark is a record without an entry. A file begins with one, and has another after each synced
 * write. The only record after the last write is its mark, which need not be durable. If a power
 * failure removes the mark and a flipped bit damages the entry, that looks like a torn write too.
 * If no other node has the entry, the log syncs the mark as well (its option `isOnlyCopy`).
 */
import { beforeFirst, type LogEntry, logIndex, type LogIndex, type LogPosition } from './entry.ts';
import { decodeRecord, type DecodeRecord, type WalRecord } from './record.ts';

export type ReplayFile = (file: Uint8Array, first: LogIndex) => Replayed;

export interface Replayed {
  /** Length of the mark at the beginning in bytes; 0 if there is none or it is damaged. */
  readonly head: number;
  /** The position before the first entry. */
  readonly before: LogPosition;
  /** The entries before any damage. */
  readonly entries: readonly LogEntry[];
  /** Where each of these entries ends in the file. */
  readonly ends: readonly number[];
  /** How many bytes of the file are intact, from its beginning. */
  readonly sound: number;
  readonly tail:
    | { readonly kind: 'sound' }
    /** `bytes` of an unfinished write follow the entries and must be cut. */
    | { readonly kind: 'torn'; readonly bytes: number }
    /** The log must not be used. */
    | { readonly kind: 'damaged'; readonly why: string };
}

/** `first` is the index of the file's first entry. */
export function replay(
  file: Uint8Array,
  first: LogIndex = logIndex(1),
  decode: DecodeRecord = decodeRecord,
): Replayed {
  const bytes = Buffer.from(file.buffer, file.byteOffset, file.byteLength);
  const entries: LogEntry[] = [];
  const ends: number[] = [];
  let before = beforeFirst;
  let head = 0;
  let intactBytes = 0;
  const resultWith = (tail: Replayed['tail']): Replayed => ({
    head,
    before,
    entries,
    ends,
    sound: intactBytes,
    tail,
  });
  while (intactBytes < bytes.length) {
    const record = decode(bytes, intactBytes);
    if (record === undefined) break;
    const last = entries.at(-1) ?? { ...before, index: logIndex(first - 1) };
    const problem = positionProblem(record.at, record.entry === undefined, last);
    if (problem !== undefined) return resultWith({ kind: 'damaged', why: problem });
    intactBytes += record.length;
    if (record.entry === undefined) {
      // A mark. One before the first entry gives the position that the file continues from.
      if (entries.length === 0) {
        before = record.at;
        head = intactBytes;
      }
      continue;
    }
    entries.push(record.entry);
    ends.push(intactBytes);
  }
  if (intactBytes === bytes.length) return resultWith({ kind: 'sound' });
  const damagedIndex = logIndex(first + entries.length);
  // The rest cannot be decoded. It is damage if a valid record after it shows that it was durable.
  // At the file's beginning any later record shows that, because the first mark is synced before
  // anything else is written.
  const isDurable = recordsAfter(bytes, intactBytes + 1, decode).some(
    ({ durable }) => intactBytes === 0 || durable >= damagedIndex,
  );
  return resultWith(
    isDurable
      ? {
          kind: 'damaged',
          why: `entry ${damagedIndex}, at byte ${intactBytes}, is damaged, and a later record says that it was durable`,
        }
      : { kind: 'torn', bytes: bytes.length - intactBytes },
  );
}

/** A crash cannot leave a valid record of the wrong entry, so this is damage. */
function positionProblem(at: LogPosition, isMark: boolean, last: LogPosition): string | undefined {
  const expected = isMark ? last.index : last.index + 1;
  if (at.index !== expected)
    return isMark
      ? `the mark of entry ${at.index} stands after entry ${expected}`
      : `entry ${at.index} stands where entry ${expected} is due`;
  if (at.generation < last.generation)
    return `entry ${at.index} is of generation ${at.generation}, older than the entry before it`;
  return undefined;
}

/** The valid records after `offset`, found by searching for the magic number that begins each. */
function* recordsAfter(
  bytes: Buffer,
  offset: number,
  decode: DecodeRecord,
): Generator<WalRecord, void> {
  for (let at = bytes.indexOf('WAL1', offset); at >= 0; at = bytes.indexOf('WAL1', at + 1)) {
    const record = decode(bytes, at);
    if (record !== undefined) yield record;
  }
}
