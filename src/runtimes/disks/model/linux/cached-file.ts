/**
 * A file as ext4 and XFS keep it: writes go to the page cache, and changes of its size or blocks
 * go to the journal. This class tracks what is unsynced; `file-outcomes.ts` lists what a power
 * failure can make of that.
 */
import type { Random } from '../../../../core/random.ts';
import { type ByteRange, type FileBytes, pageBytes, sectorBytes } from '../file-bytes.ts';
import { SimulatedFile } from '../file.ts';
import { OverlayBytes } from '../overlay-bytes.ts';
import { SettledLength } from '../settled-length.ts';
import { DirtyPages } from './dirty-pages.ts';
import type { FileOutcome, UnsyncedFile } from './file-outcomes.ts';
import type { LostRange } from './lost-ranges.ts';
import { type LayoutEntry, type MetadataJournal, savedBytesMax } from './metadata-journal.ts';
import { roundDown, roundUp, wholeFile } from './ranges.ts';
import { RecentWrites } from './recent-writes.ts';
import { Rollback } from './rollback.ts';
import { UnsyncedSize } from './unsynced-size.ts';

const undoneKinds = {
  truncate: 'truncation-undone',
  extend: 'extension-undone',
  clear: 'reverted',
} as const;
const nothing = new Uint8Array();
const zeroPage = new Uint8Array(pageBytes);

export class CachedFile extends SimulatedFile {
  /** Whether a program has changed it through a mapping, of which the kernel may hold more. */
  isMapped = false;
  readonly #journal: MetadataJournal;
  readonly #pages: DirtyPages;
  readonly #settled = new SettledLength();
  #sizes: UnsyncedSize;
  #recent = new RecentWrites();
  #flushed: UnsyncedFile['flushed'] = {};
  #overwritten = new Set<number>();
  /** The size at the last sync, or less after a truncation. */
  #syncedSize: number;

  /** What `bytes` has already is durable. */
  constructor(bytes: FileBytes, journal: MetadataJournal) {
    super(bytes);
    this.#journal = journal;
    this.#pages = new DirtyPages(bytes);
    this.#sizes = new UnsyncedSize(bytes.length);
    this.#syncedSize = bytes.length;
  }

  get isSynced(): boolean {
    return (
      !this.hasUnsyncedData && this.#syncedSize === this.size && !this.#journal.hasLayoutOf(this)
    );
  }

  get hasUnsyncedData(): boolean {
    const { dirty, failed } = this.#pages;
    return dirty.size > 0 || failed.size > 0 || this.size > this.#sizes.onDisk;
  }

  /** Valid until the file's next change. */
  get unsynced(): UnsyncedFile {
    const pages = this.#pages;
    return {
      size: this.size,
      sizes: this.#sizes,
      pages,
      writes: this.#recent.all,
      flushed: this.#flushed,
    };
  }

  /** A copy that may only lose power, with the dirty pages up to `end`. Valid until a change. */
  scratchCopy(end: number): { readonly file: CachedFile; readonly bytes: OverlayBytes } {
    const bytes = new OverlayBytes(this.bytes);
    const file = new CachedFile(bytes, this.#journal);
    file.#pages.copyFrom(this.#pages, end);
    file.#sizes = this.#sizes;
    file.#recent = this.#recent;
    file.#flushed = this.#flushed;
    file.isMapped = this.isMapped;
    return { file, bytes };
  }

  get damageableLength(): number {
    return this.#settled.length;
  }

  protected get overwrittenSectors(): ReadonlySet<number> {
    return this.#overwritten;
  }

  write(start: number, bytes: Uint8Array): void {
    if (bytes.length === 0) return;
    const end = start + bytes.length;
    const sizeBefore = this.size;
    const { order, atMs } = this.#journal.stamp();
    const pages = this.#pages;
    this.withoutDamage(() => {
      if (pages.failed.size > 0) this.#evictBeforeWrite([start, end]);
      const replacesData = start < sizeBefore && pages.dataBytesIn([start, end]) > 0;
      const replaced = replacesData ? Buffer.from(this.slice(start, bytes.length)) : nothing;
      this.#recent.add({ order, atMs, start, end, sizeBefore, replaced }, bytes, (at) =>
        pages.hasData(at),
      );
      pages.change([start, end], { order, atMs });
    });
    if (end > sizeBefore) this.#sizes.appends.push({ order, atMs, sizeBefore });
    for (let at = start; at < Math.min(end, this.#syncedSize); at = roundUp(at + 1, sectorBytes))
      this.#overwritten.add(Math.floor(at / sectorBytes));
    if (start > sizeBefore) this.bytes.resize(start);
    this.bytes.write(start, bytes);
    this.forgetDamage(start, end);
  }

  /**
   * A write to a page whose sync has failed saves all of it, unless the kernel has evicted the page
   * meanwhile. Eviction is assumed, or a log of short records could ignore failed syncs unharmed.
   * After a restart it is not, because recovery has just read the page.
   */
  #evictBeforeWrite(range: ByteRange): void {
    const failed = this.#pages.startsIn(range).flatMap((at) => this.#pages.failed.get(at) ?? []);
    const evicted = failed.filter(({ order }) => order > this.#journal.startOrder);
    new Rollback(this.bytes, this.unsynced).evictFailed(evicted);
  }

  append(bytes: Uint8Array): void {
    this.write(this.size, bytes);
  }

  /** The kernel copies a write page by page, so it can only stop between two pages. */
  failWrite(start: number, bytes: Uint8Array, random: Random): void {
    const end = roundDown(start + random.integer(0, Math.max(0, bytes.length - 1)));
    this.write(start, bytes.subarray(0, Math.max(0, end - start)));
  }

  truncate(length: number): void {
    if (length < this.size) this.resize(length);
  }

  resize(length: number): void {
    const { size, sizes, flushed } = this.unsynced;
    if (length === size) return;
    const common = Math.min(length, size);
    const affected: ByteRange = [roundDown(common), Infinity];
    this.#record(
      length < size ? 'truncate' : 'extend',
      [common, Math.max(length, size)],
      affected,
      (file) => {
        const lost = new Rollback(file.bytes, file.unsynced).cut(length);
        file.bytes.resize(affected[0]);
        file.bytes.resize(size);
        file.#sizes = sizes;
        file.#flushed = flushed;
        return lost;
      },
    );
    this.#pages.truncate(common);
    this.bytes.resize(length);
    this.#sizes = new UnsyncedSize(length);
    const firstUnwritten = Math.min(sizes.onDisk, flushed.byXfs?.[0] ?? Infinity);
    if (length === 0) this.#flushed = {};
    else if (sizes.onDisk < common) this.#flushed = { ...flushed, byXfs: [firstUnwritten, common] };
    if (length > size) return;
    this.#syncedSize = Math.min(this.#syncedSize, length);
    this.#settled.truncate(length);
    this.forgetDamage(length, Infinity);
  }

  /** Replaces a range by zeros. Whole pages become holes, which is a change in the journal. */
  clear([start, wantedEnd]: ByteRange): void {
    const end = Math.min(wantedEnd, this.size);
    const from = Math.min(roundUp(start), end);
    const to = Math.max(roundDown(end), from);
    if (start < from) this.write(start, zeroPage.subarray(0, from - start));
    if (to < end) this.write(to, zeroPage.subarray(0, end - to));
    const hole: ByteRange = [from, to];
    if (from === to || this.#pages.dataBytesIn(hole) === 0) return;
    this.#record('clear', hole, hole, (file) => {
      file.#zeroPages(hole);
      return [];
    });
    this.#zeroPages(hole);
    this.#pages.drop(hole);
    this.forgetDamage(from, to);
  }

  #zeroPages(range: ByteRange): void {
    for (const start of this.#pages.startsIn(range)) this.bytes.write(start, zeroPage);
  }

  /**
   * Adds a change that is about to be made to the journal. To undo it, `reset` fills the `affected`
   * pages with zeros, and they get their present content back.
   */
  #record(
    kind: LayoutEntry['kind'],
    [start, end]: ByteRange,
    affected: ByteRange,
    reset: (file: CachedFile) => readonly LostRange[],
  ): void {
    this.#recent = new RecentWrites();
    const savedBytes = this.#pages.dataBytesIn(affected);
    if (savedBytes > savedBytesMax) return this.#journal.syncLayout(this);
    const saved = this.withoutDamage(() => this.#pages.save(affected));
    const stamp = this.#journal.stamp();
    const undo = (file: CachedFile): LostRange[] => {
      // Later writes to the first page are lost with it.
      const head = (): Buffer => Buffer.from(file.slice(affected[0], start - affected[0]));
      const newerHead = head();
      const lost = [...reset(file)];
      file.#pages.drop(affected);
      file.#pages.restore(saved);
      file.#recent = new RecentWrites();
      if (!head().equals(newerHead))
        lost.push({ kind: 'reverted', start: affected[0], end: start, atMs: stamp.atMs });
      return [...lost, { kind: undoneKinds[kind], start, end, atMs: stamp.atMs }];
    };
    this.#journal.add({
      kind,
      ...stamp,
      file: this,
      savedBytes,
      undo: (file: CachedFile) => file.withoutDamage(() => undo(file)),
    });
  }

  /** With a range, as for `O_DSYNC`, only its pages become durable, unless writes are ordered. */
  sync(wanted: ByteRange = wholeFile): void {
    const range = this.#journal.writeOrder === 'in-order' ? wholeFile : wanted;
    const written = this.#pages.dirtyIn(range);
    const sizeOnDisk = Math.max(this.#sizes.onDisk, Math.min(this.size, roundUp(range[1])));
    const allocates =
      sizeOnDisk > this.#sizes.onDisk || written.some(({ onDisk }) => onDisk === undefined);
    if (allocates || this.#journal.hasLayoutOf(this)) this.#journal.syncLayout(this);
    for (const { start } of written) this.#pages.dirty.delete(start);
    this.#sizes.onDisk = sizeOnDisk;
    if (this.#pages.dirty.size === 0 && sizeOnDisk === this.size) this.#markSynced();
  }

  #markSynced(): void {
    this.#sizes = new UnsyncedSize(this.size);
    this.#recent = new RecentWrites();
    this.#flushed = {};
    this.#syncedSize = this.size;
    this.#settled.sync(this.size);
    this.rememberOverwritten();
    if (this.#overwritten.size > 0) this.#overwritten = new Set();
  }

  /** No page is written. They stay readable until they are evicted, or the power fails. */
  failSync(range: ByteRange = wholeFile): void {
    for (const page of this.#pages.dirtyIn(range)) {
      this.#pages.dirty.delete(page.start);
      this.#pages.failed.set(page.start, page);
    }
    this.#recent = new RecentWrites();
  }

  /** A repaired disk is mounted again, which drops what a failed sync has left in the cache. */
  override repair(): void {
    super.repair();
    new Rollback(this.bytes, this.unsynced).evictFailed();
  }

  /** A file that is synced when it is renamed is known to be complete. */
  renamed(): void {
    if (this.isSynced) this.#settled.complete(this.size);
  }

  replacedAnother(order: number): void {
    if (this.hasUnsyncedData)
      this.#flushed = { ...this.#flushed, byExt4: { order, size: this.size } };
  }

  /** `journalEnd` is the order of the first entry that the journal has lost. */
  losePower(outcome: FileOutcome, journalEnd: number): readonly LostRange[] {
    const rollback = new Rollback(this.bytes, this.unsynced);
    const lost = this.withoutDamage(() => rollback.apply(outcome, journalEnd));
    this.#pages.dirty.clear();
    this.isMapped = false;
    this.#markSynced();
    return lost;
  }
}
