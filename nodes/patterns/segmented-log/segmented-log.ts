/**
 * Segmented Log: the log is a sequence of files, each named by the index of its first entry, so
 * that old entries can be removed without touching new ones.
 *
 * A full segment is never written again: the next write begins another one. The new file's name is
 * durable before anything in it is acknowledged, because an `fsync` of a file does not cover its
 * name:
 *   entry 100 is written to the new file 100 and synced, its client gets a reply, the power
 *   fails; the folder was never synced, so there is no file 100, and no sign that there ever
 *   was one.
 * A segment is complete on disk before the next one begins, so a gap in it is damage; only the last
 * one may end in a torn write. A "mark" is a record that says up to which entry the log is durable.
 */
import type { LogIndex, LogPosition } from '../write-ahead-log/entry.ts';
import { encodeMark } from '../write-ahead-log/record.ts';
import { forgetFailedSync, hasFailedSync, rewriteSegment, syncSegment } from './failed-sync.ts';
import { readSegments, type ReadLog } from './read-segments.ts';
import type { SegmentEnv, SegmentOptions } from './segment-options.ts';
import { correctRules, segmentName, type Segment, type SegmentRules } from './segment.ts';

/** The files of a log. Calls must not overlap, except `discardTo`. */
export interface Segments {
  /** The first entry of the oldest segment. */
  readonly first: LogIndex;
  /** Whether a write after the entry at `last` begins a new segment. */
  isFull(last: LogPosition): boolean;
  /** Writes records after the entry at `last`, and resolves when they are durable. */
  write(last: LogPosition, records: readonly EntryRecord[]): Promise<void>;
  /** Removes all entries after the one at `last`; resolves when that is durable. */
  cutAfter(last: LogPosition): Promise<void>;
  /** Removes the segments that have no entry after `index`. */
  discardTo(index: LogIndex): Promise<void>;
  /** Removes all segments, and creates one after the entry at `last`. */
  restartAfter(last: LogPosition): Promise<void>;
}

export interface EntryRecord {
  readonly at: LogPosition;
  readonly bytes: Uint8Array;
}

export type OpenSegments = typeof openSegments;

/** Reads the segments; throws `LogDamaged` if they are damaged. */
export const openSegments = (env: SegmentEnv, options: SegmentOptions) =>
  openSegmentsBy(correctRules, env, options);

export async function openSegmentsBy(
  rules: SegmentRules,
  env: SegmentEnv,
  options: SegmentOptions,
): Promise<ReadLog & { readonly segments: Segments }> {
  const names = await env.files.list();
  const read = await readSegments(rules, env, options, names);
  const segments = new SegmentFiles(rules, env, options, [...read.segments]);
  const last = read.entries.at(-1) ?? read.before;
  if (hasFailedSync(names)) await segments.recoverFromFailedSync(last);
  await segments.settle(last);
  return { ...read, segments };
}

class SegmentFiles implements Segments {
  readonly #rules: SegmentRules;
  readonly #env: SegmentEnv;
  readonly #options: SegmentOptions;
  /** Oldest first. */
  readonly #segments: Segment[];

  constructor(rules: SegmentRules, env: SegmentEnv, options: SegmentOptions, segments: Segment[]) {
    this.#rules = rules;
    this.#env = env;
    this.#options = options;
    this.#segments = segments;
  }

  get first(): LogIndex {
    return this.#segments[0]!.base;
  }

  isFull(last: LogPosition): boolean {
    const { base, bytes } = this.#current;
    // A segment without entries is never full, because its successor would have the same name.
    return last.index >= base && bytes >= this.#options.bytesMax;
  }

  async write(last: LogPosition, records: readonly EntryRecord[]): Promise<void> {
    if (this.isFull(last)) {
      // Sync the full segment once more: its last mark was appended after its last sync.
      await this.#sync();
      await this.#begin(last, records[0]?.at.index);
    }
    const parts = records.map(({ bytes }) => bytes);
    await this.#append(parts.length === 1 ? parts[0]! : Buffer.concat(parts));
    await this.#sync();
    await this.#mark(records.at(-1)?.at ?? last);
  }

  async cutAfter(last: LogPosition): Promise<void> {
    const { files } = this.#env;
    while (this.#segments.length > 1 && this.#current.base > last.index)
      await this.#removeCurrent();
    const current = this.#current;
    const { head, ends } = this.#options.replay((await files.read(current.name))!, current.base);
    // The file ends after the entry at `last`, or after its opening mark if no entry of it stays.
    current.bytes = ends[last.index - current.base] ?? head;
    await files.truncate(current.name, current.bytes);
    await this.#sync();
    await this.#mark(last);
  }

  async discardTo(index: LogIndex): Promise<void> {
    const firstKeptIndex = this.#segments.findLastIndex(({ base }) => base <= index + 1);
    if (firstKeptIndex <= 0) return;
    const discarded = this.#segments.splice(0, firstKeptIndex);
    this.#env.trace('segments-discarded', { first: this.first });
    for (const { name } of discarded) await this.#env.files.remove(name);
  }

  async restartAfter(last: LogPosition): Promise<void> {
    while (this.#segments.length > 0) await this.#removeCurrent();
    this.#env.trace('segments-discarded', { first: last.index + 1 });
    await this.#begin(last);
  }

  /** Only the newest segment can be affected, because none begins after a failed sync. */
  async recoverFromFailedSync(last: LogPosition): Promise<void> {
    const { files } = this.#env;
    if (this.#segments.length > 0) {
      const mark = encodeMark(last);
      await rewriteSegment(files, this.#current.name, mark);
      this.#current.bytes += mark.length;
    }
    await forgetFailedSync(files);
  }

  /** Makes the entries that were read durable, and ensures that there is a segment to write to. */
  async settle(last: LogPosition): Promise<void> {
    if (this.#segments.length === 0) return this.#begin(last);
    await this.#sync();
    await this.#env.files.syncFolder();
    await this.#mark(last);
  }

  get #current(): Segment {
    return this.#segments.at(-1)!;
  }

  /**
   * Removes the newest segment durably. Segments are removed one by one from the end, so that a
   * crash never leaves a gap or a log without its beginning.
   */
  async #removeCurrent(): Promise<void> {
    await this.#env.files.remove(this.#segments.pop()!.name);
    await this.#env.files.syncFolder();
  }

  /** Creates the segment after `last`. `first`, the entry that will open it, is only traced. */
  async #begin(last: LogPosition, first = last.index + 1): Promise<void> {
    const { files, trace } = this.#env;
    const base = this.#rules.baseAfter(last);
    const segment = { base, name: segmentName(base), bytes: 0 };
    this.#segments.push(segment);
    await this.#append(encodeMark(last));
    await this.#sync();
    await files.syncFolder();
    trace('segment-begun', { base, first, last: last.index });
  }

  /** Records that everything up to this position is durable. */
  #mark(last: LogPosition): Promise<void> {
    const written = this.#append(encodeMark(last));
    if (!this.#options.syncsMarks) return written;
    return written.then(() => this.#sync());
  }

  #sync(): Promise<void> {
    return syncSegment(this.#env.files, this.#current.name);
  }

  #append(bytes: Uint8Array): Promise<void> {
    this.#current.bytes += bytes.length;
    return this.#env.files.append(this.#current.name, bytes);
  }
}
