/**
 * The pages of one file that differ from the disk, with what the disk has instead. The
 * kernel writes pages in any order, and a disk the sectors of a page.
 *
 * Memory holds one copy of each overwritten page, however often it changes, and no content for
 * appends or holes.
 */
import { BlockSet } from '../block-set.ts';
import { type ByteRange, type FileBytes, pageBytes, sectorBytes } from '../file-bytes.ts';
import type { Stamp } from './metadata-journal.ts';
import { roundDown, roundUp, wholeFile } from './ranges.ts';

/** Its stamp is that of the write that made it dirty. */
export interface DirtyPage extends Stamp {
  readonly start: number;
  /** Zeros follow if it is shorter than a page. Undefined if the disk has no block for the page. */
  readonly onDisk: Uint8Array | undefined;
  /** A bit for each sector that was written to. */
  changed: number;
  /** A bit for each sector that shares a small write with the one before it. */
  joined: number;
}

/** Pages as they were before a truncation or a punched hole. */
export type SavedPages = readonly {
  readonly start: number;
  readonly content: Uint8Array;
  readonly dirty: DirtyPage | undefined;
  readonly failed: DirtyPage | undefined;
}[];

export class DirtyPages {
  /** By their start, in the order in which they became dirty. */
  readonly dirty = new Map<number, DirtyPage>();
  /**
   * Pages whose write-back has failed. Linux marks them clean: reads return the new content, also
   * after a restart of the program, and no later sync writes it unless the page changes again.
   */
  readonly failed = new Map<number, DirtyPage>();
  readonly #bytes: FileBytes;
  /** The positions in all pages that are not holes. */
  readonly #written = new BlockSet();

  constructor(bytes: FileBytes) {
    this.#bytes = bytes;
    this.#written.add([0, roundUp(bytes.length)]);
  }

  /** Takes over the pages of another file with the same content, up to `end`. */
  copyFrom(other: DirtyPages, end: number): void {
    for (const page of other.dirtyIn([0, end])) this.dirty.set(page.start, page);
    for (const [start, page] of other.failed) if (start < end) this.failed.set(start, page);
    this.#written.delete(wholeFile);
    for (const range of other.#dataIn([0, end])) this.#written.add(range);
  }

  hasData(position: number): boolean {
    return this.#written.covers([position, position + 1]);
  }

  /** The size of the pages in the range that are not holes. */
  dataBytesIn(range: ByteRange): number {
    return this.#dataIn(range).reduce((sum, [start, end]) => sum + end - start, 0);
  }

  /** Must be called before the bytes change. */
  change([start, end]: ByteRange, stamp: Stamp): void {
    const isSmall = end - start <= sectorBytes;
    for (let at = roundDown(start); at < end; at += pageBytes) {
      const page = this.dirty.get(at) ?? this.#makeDirty(at, stamp);
      const first = Math.floor(Math.max(0, start - at) / sectorBytes);
      const after = Math.ceil(Math.min(pageBytes, end - at) / sectorBytes);
      page.changed |= bitsBetween(first, after);
      if (isSmall) page.joined |= bitsBetween(first + 1, after);
    }
    this.#written.add([roundDown(start), roundUp(end)]);
  }

  #makeDirty(start: number, { order, atMs }: Stamp): DirtyPage {
    const failed = this.failed.get(start);
    const page: DirtyPage = failed
      ? { ...failed, order }
      : {
          start,
          order,
          atMs,
          onDisk: this.hasData(start) ? this.#copy(start) : undefined,
          changed: 0,
          joined: 0,
        };
    this.failed.delete(start);
    this.dirty.set(start, page);
    return page;
  }

  /** The dirty pages that overlap the range. The cost is that of the smaller of the two. */
  dirtyIn([start, end]: ByteRange): DirtyPage[] {
    if (start >= end) return [];
    if ((end - start) / pageBytes > this.dirty.size)
      return [...this.dirty.values()].filter(
        (page) => page.start + pageBytes > start && page.start < end,
      );
    return this.startsIn([start, end]).flatMap((at) => this.dirty.get(at) ?? []);
  }

  /** The start of each page that overlaps the range and is not a hole. */
  startsIn(range: ByteRange): number[] {
    return this.#dataIn(range).flatMap(([start, end]) =>
      Array.from({ length: (end - start) / pageBytes }, (_, index) => start + index * pageBytes),
    );
  }

  /** Turns whole pages into holes. The caller removes their content. */
  drop(range: ByteRange): void {
    for (const start of this.startsIn(range)) {
      this.dirty.delete(start);
      this.failed.delete(start);
    }
    this.#written.delete(range);
  }

  truncate(size: number): void {
    this.drop([roundUp(size), Infinity]);
    const start = roundDown(size);
    for (const pages of [this.dirty, this.failed]) {
      const page = pages.get(start);
      if (page) pages.set(start, { ...page, onDisk: page.onDisk?.subarray(0, size - start) });
    }
  }

  save(range: ByteRange): SavedPages {
    return this.startsIn(range).map((start) => {
      const dirty = this.dirty.get(start);
      return {
        start,
        content: this.#copy(start),
        dirty: dirty && { ...dirty },
        failed: this.failed.get(start),
      };
    });
  }

  /** The pages must be holes. */
  restore(saved: SavedPages): void {
    for (const { start, content, dirty, failed } of saved) {
      this.#bytes.write(start, content);
      this.#written.add([start, start + pageBytes]);
      if (dirty) this.dirty.set(start, dirty);
      if (failed) this.failed.set(start, failed);
    }
  }

  #dataIn([start, end]: ByteRange): readonly ByteRange[] {
    return this.#written.within([roundDown(start), roundUp(end)]);
  }

  #copy(start: number): Uint8Array {
    return Buffer.from(this.#bytes.read(start, pageBytes));
  }
}

/**
 * The changed parts of a page that survive or are lost independently. A new block is one such part,
 * because it reads as zeros until the journal records that all of it was written.
 */
export function atomicPartsOf({ start, onDisk, changed, joined }: DirtyPage): ByteRange[] {
  if (onDisk === undefined) return [[start, start + pageBytes]];
  const parts: ByteRange[] = [];
  for (let sector = 0; sector < pageBytes / sectorBytes; sector++) {
    if ((changed & (1 << sector)) === 0) continue;
    const at = start + sector * sectorBytes;
    const from = (joined & (1 << sector)) === 0 ? at : parts.pop()![0];
    parts.push([from, at + sectorBytes]);
  }
  return parts;
}

const bitsBetween = (first: number, after: number): number => (1 << after) - (1 << first);
