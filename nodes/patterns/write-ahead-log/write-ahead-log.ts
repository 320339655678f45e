/**
 * Write-Ahead Log: an entry is on disk before it is acknowledged.
 *
 * `append` changes only memory. `sync` makes everything that was appended durable with one write
 * and one fsync, regardless of the number of entries (group commit). Only entries up to `durable`
 * may be acknowledged. Acknowledging after the write and before the fsync is wrong: the entry is in
 * the operating system's cache, survives a killed process and is lost in a power failure.
 *
 * The log begins where its oldest segment begins; a snapshot covers everything before that. Entries
 * are in memory as long as they are on disk. Opening a damaged log throws `LogDamaged`. Calls that
 * return a promise must not overlap, except `discardTo`; the update queue ensures that.
 */
import { noGeneration, type Generation } from '../generation-clock/generation.ts';
import type { SegmentEnv } from '../segmented-log/segment-options.ts';
import type { EntryRecord, OpenSegments, Segments } from '../segmented-log/segmented-log.ts';
import { type LogEntry, logIndex, type LogIndex, type LogPosition, noEntry } from './entry.ts';
import { encodeRecord } from './record.ts';
import { replay, type ReplayFile } from './replay.ts';

export interface WriteAheadLog<Command> {
  /** The first entry that is kept. */
  readonly first: LogIndex;
  /** The position of the last entry, durable or not; `first - 1` if none is kept. */
  readonly last: LogPosition;
  /** Every entry up to this index survives a power failure. */
  readonly durable: LogIndex;
  /** Also defined for `first - 1`; `noGeneration` for entries that the log does not have. */
  generationAt(index: LogIndex): Generation;
  entryAt(index: LogIndex): LogEntry<Command>;
  /**
   * Entries from `index` on, as many as both limits allow, but at least one if there is any; none
   * if `index` is before `first`.
   */
  entriesFrom(index: LogIndex, limits: SliceLimits): readonly LogEntry<Command>[];
  /** Appends an entry in memory; `sync` makes it durable. */
  append(generation: Generation, command: Command): LogEntry<Command>;
  /** Resolves when every entry that was appended before the call is durable. */
  sync(): Promise<void>;
  /** Removes the entry at `index` and every later one; resolves when that is durable. */
  cutFrom(index: LogIndex): Promise<void>;
  /** Removes whole segments, as long as none of them has an entry after `index`. */
  discardTo(index: LogIndex): Promise<void>;
  /** Removes every entry: the next one follows `last`, which a snapshot covers. */
  restartAfter(last: LogPosition): Promise<void>;
}

export interface SliceLimits {
  readonly entriesMax: number;
  readonly bytesMax: number;
}

export interface LogOptions {
  readonly openSegments: OpenSegments;
  /** A segment is full when it has this many bytes. */
  readonly segmentBytesMax: number;
  /** What the newest snapshot covers; `beforeFirst` without one. */
  readonly snapshot: LogPosition;
  /**
   * No other node has the entries, so damage to the last write must not be mistaken for a torn
   * write.
   */
  readonly isOnlyCopy?: boolean;
}

export type OpenLog = typeof openWriteAheadLog;

/** Replays the node's log from its snapshot on, and cuts a torn write at its end. */
export const openWriteAheadLog = <Command>(
  env: SegmentEnv,
  options: LogOptions,
): Promise<WriteAheadLog<Command>> => openLogBy(replay, env, options);

export async function openLogBy<Command>(
  replayFile: ReplayFile,
  env: SegmentEnv,
  { openSegments, segmentBytesMax, snapshot, isOnlyCopy = false }: LogOptions,
): Promise<WriteAheadLog<Command>> {
  const { segments, before, entries } = await openSegments(env, {
    bytesMax: segmentBytesMax,
    snapshot,
    syncsMarks: isOnlyCopy,
    replay: replayFile,
  });
  const log = new SegmentedLog<Command>(env, segments, before, entries as LogEntry<Command>[]);
  // If the log lacks the snapshot's last entry, it is emptied and continues after the snapshot.
  // That happens when the node crashed after it stored a leader's snapshot, while its own log was
  // shorter or had entries of a deposed leader.
  if (log.generationAt(snapshot.index) !== snapshot.generation) await log.restartAfter(snapshot);
  env.trace('log-opened', { first: log.first, last: log.last.index });
  return log;
}

class SegmentedLog<Command> implements WriteAheadLog<Command> {
  readonly #env: SegmentEnv;
  readonly #segments: Segments;
  /** The position before the first entry that is kept. */
  #before: LogPosition;
  readonly #entries: LogEntry<Command>[];
  /** The size of each entry's record in bytes; for replayed entries, once it was needed. */
  readonly #bytes: (number | undefined)[];
  /** The records that were appended since the last sync. */
  #unwritten: EntryRecord[] = [];
  #durable: LogIndex;

  constructor(
    env: SegmentEnv,
    segments: Segments,
    before: LogPosition,
    entries: readonly LogEntry<Command>[],
  ) {
    this.#env = env;
    this.#segments = segments;
    this.#before = before;
    this.#entries = [...entries];
    this.#bytes = entries.map(() => undefined);
    this.#durable = this.last.index;
  }

  get first(): LogIndex {
    return logIndex(this.#before.index + 1);
  }

  get last(): LogPosition {
    return this.#entries.at(-1) ?? this.#before;
  }

  get durable(): LogIndex {
    return this.#durable;
  }

  generationAt(index: LogIndex): Generation {
    if (index === this.#before.index) return this.#before.generation;
    return this.#entries[index - this.first]?.generation ?? noGeneration;
  }

  entryAt(index: LogIndex): LogEntry<Command> {
    const entry = this.#entries[index - this.first];
    if (entry === undefined) throw new RangeError(`the log has no entry ${index}`);
    return entry;
  }

  entriesFrom(index: LogIndex, limits: SliceLimits): readonly LogEntry<Command>[] {
    const from = index - this.first;
    if (from < 0) return [];
    const endMax = Math.min(this.#entries.length, from + limits.entriesMax);
    let end = from;
    let bytes = 0;
    while (end < endMax) {
      bytes += this.#bytesAt(end);
      if (bytes > limits.bytesMax) break;
      end++;
    }
    return this.#entries.slice(from, Math.max(end, from + 1));
  }

  append(generation: Generation, command: Command): LogEntry<Command> {
    const entry = { index: logIndex(this.last.index + 1), generation, command };
    const bytes = encodeRecord(entry, this.#durable);
    this.#entries.push(entry);
    this.#bytes.push(bytes.length);
    this.#unwritten.push({ at: entry, bytes });
    return entry;
  }

  async sync(): Promise<void> {
    const records = this.#unwritten;
    if (records.length === 0) return;
    this.#unwritten = [];
    const before = logIndex(records[0]!.at.index - 1);
    await this.#segments.write({ index: before, generation: this.generationAt(before) }, records);
    this.#durable = records.at(-1)!.at.index;
    for (const { at } of records)
      this.#env.trace('entry-appended', { index: at.index, generation: at.generation });
  }

  async cutFrom(index: LogIndex): Promise<void> {
    await this.sync();
    this.#entries.length = index - this.first;
    this.#bytes.length = this.#entries.length;
    this.#durable = logIndex(Math.min(this.#durable, index - 1));
    await this.#segments.cutAfter(this.last);
    this.#env.trace('suffix-cut', { index });
  }

  async discardTo(index: LogIndex): Promise<void> {
    if (index < this.first) return;
    // `discardTo` updates `segments.first` at once, before the files are removed.
    const removed = this.#segments.discardTo(index);
    this.#forgetBefore(this.#segments.first);
    await removed;
  }

  async restartAfter(last: LogPosition): Promise<void> {
    const { index, generation } = last;
    this.#before = { index, generation };
    this.#entries.length = 0;
    this.#bytes.length = 0;
    this.#unwritten = [];
    this.#durable = index;
    await this.#segments.restartAfter(this.#before);
  }

  #bytesAt(offset: number): number {
    return (this.#bytes[offset] ??= encodeRecord(this.#entries[offset]!, noEntry).length);
  }

  #forgetBefore(first: LogIndex): void {
    const count = first - this.first;
    if (count <= 0) return;
    const { index, generation } = this.entryAt(logIndex(first - 1));
    this.#before = { index, generation };
    this.#entries.splice(0, count);
    this.#bytes.splice(0, count);
  }
}
