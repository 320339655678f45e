/** Puts older content back into a file, and records where that makes a difference. */
import { type ByteRange, type FileBytes, pageBytes } from '../file-bytes.ts';
import type { DirtyPage } from './dirty-pages.ts';
import type { FileOutcome, UnsyncedFile } from './file-outcomes.ts';
import type { LostRange } from './lost-ranges.ts';
import { roundUp, wholeFile } from './ranges.ts';
import type { RecentWrite } from './recent-writes.ts';

const zeroPage = Buffer.alloc(pageBytes);

export class Rollback {
  readonly #bytes: FileBytes;
  readonly #file: UnsyncedFile;
  readonly #lost: LostRange[] = [];

  constructor(bytes: FileBytes, file: UnsyncedFile) {
    this.#bytes = bytes;
    this.#file = file;
  }

  /**
   * New blocks and sizes pass through the journal, so none survives that came after `journalEnd`.
   * After `rename(a, b); append(log)`, no file system has the longer log together with the name a.
   */
  apply({ size, lost, stop }: FileOutcome, journalEnd: number): readonly LostRange[] {
    const { pages, sizes, writes } = this.#file;
    this.cut(Math.min(size, sizes.limitBefore(journalEnd)));
    if (stop !== undefined)
      for (const write of writes.slice(stop.index).toReversed())
        this.#undo(write, write === writes[stop.index] ? stop.at : write.start);
    for (const range of lost) for (const page of pages.dirtyIn(range)) this.#revert(page, range);
    for (const page of pages.dirty.values())
      if (page.onDisk === undefined && page.order > journalEnd) this.#revert(page, wholeFile);
    this.evictFailed();
    return this.#lost;
  }

  /** Removes the unsynced appends after `size`. */
  cut(size: number): readonly LostRange[] {
    const end = this.#bytes.length;
    if (size < end) {
      this.#lost.push({ kind: 'cut', start: size, end, atMs: this.#file.sizes.exceededAtMs(size) });
      this.#bytes.resize(size);
      this.#file.pages.drop([roundUp(size), Infinity]);
    }
    return this.#lost;
  }

  /** Drops pages that a failed sync has left in the cache, by default all of them. */
  evictFailed(pages: Iterable<DirtyPage> = this.#file.pages.failed.values()): void {
    for (const page of pages) {
      this.#revert(page, wholeFile);
      this.#file.pages.failed.delete(page.start);
    }
  }

  #undo({ start, end, order, atMs, replaced }: RecentWrite, from: number): void {
    for (const page of this.#file.pages.dirtyIn([from, end])) {
      // A page that became dirty later was synced in between, with this write in it.
      if (page.order > order) continue;
      const part = partIn(page, [from, end]);
      this.#put(part, replaced.subarray(part[0] - start), atMs);
    }
  }

  #revert(page: DirtyPage, range: ByteRange): void {
    const part = partIn(page, range);
    this.#put(part, page.onDisk?.subarray(part[0] - page.start) ?? zeroPage, page.atMs);
    if (page.onDisk === undefined) this.#file.pages.drop(part);
  }

  /** Fills a part of one page with `older`, and with zeros after that. */
  #put([start, end]: ByteRange, older: Uint8Array, atMs: number): void {
    const current = this.#bytes.read(start, end - start);
    const content = Buffer.concat([older], current.length);
    if (content.equals(current)) return;
    const differs = (byte: number, index: number): boolean => byte !== current[index];
    const first = content.findIndex(differs);
    const changed = content.subarray(first, content.findLastIndex(differs) + 1);
    const kind = changed.equals(zeroPage.subarray(0, changed.length)) ? 'zeroed' : 'reverted';
    this.#bytes.write(start + first, changed);
    this.#lost.push({ kind, start: start + first, end: start + first + changed.length, atMs });
  }
}

const partIn = (page: DirtyPage, [start, end]: ByteRange): ByteRange => [
  Math.max(start, page.start),
  Math.min(end, page.start + pageBytes),
];
