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
 * The only record after the last write is its mark, which need not be durable. If a power failure
 * removes the mark and a flipped bit damages the entry, that looks like a torn write too. If no
 * other node has the entry, the mark is synced as well (`isOnlyCopy`).
 */
import { beforeFirst, type LogEntry, logIndex, type LogIndex, type LogPosition } from './entry.ts';
import { decodeRecord, type DecodeRecord, type LogRecord } from './record.ts';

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
  let sound = 0;
  const resultWith = (tail: Replayed['tail']): Replayed => ({
    head,
    before,
    entries,
    ends,
    sound,
    tail,
  });
  while (sound < bytes.length) {
    const record = decode(bytes, sound);
    if (record === undefined) break;
    const last = entries.at(-1) ?? { ...before, index: logIndex(first - 1) };
    const problem = positionProblem(record.at, record.entry === undefined, last);
    if (problem !== undefined) return resultWith({ kind: 'damaged', why: problem });
    sound += record.length;
    if (record.entry === undefined) {
      if (entries.length === 0) {
        before = record.at;
        head = sound;
      }
      continue;
    }
    entries.push(record.entry);
    ends.push(sound);
  }
  if (sound === bytes.length) return resultWith({ kind: 'sound' });
  const damaged = logIndex(first + entries.length);
  // The mark at the beginning was synced before anything was written after it.
  const isDurable = recordsAfter(bytes, sound + 1, decode).some(
    ({ durable }) => sound === 0 || durable >= damaged,
  );
  return resultWith(
    isDurable
      ? {
          kind: 'damaged',
          why: `entry ${damaged}, at byte ${sound}, is damaged, and a later record says that it was durable`,
        }
      : { kind: 'torn', bytes: bytes.length - sound },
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

/** The valid records after `offset`, wherever they begin. */
function* recordsAfter(
  bytes: Buffer,
  offset: number,
  decode: DecodeRecord,
): Generator<LogRecord, void> {
  for (let at = bytes.indexOf('WAL1', offset); at >= 0; at = bytes.indexOf('WAL1', at + 1)) {
    const record = decode(bytes, at);
    if (record !== undefined) yield record;
  }
}
