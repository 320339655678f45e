/**
 * A file whose unsynced appends may end at any byte, which is harsher than ext4 and XFS. The demo
 * programs' files are of this kind, and all files of plans without the rule `realisticFiles`.
 *
 * Three helpers track what is not yet durable: `Durability` the length (appends and truncations),
 * `OverwrittenSectors` the writes in place, and `UnwrittenPages` the pages that a failed sync left
 * in the cache.
 */
import type { Random } from '../../../core/random.ts';
import { Durability } from './durability.ts';
import { BytesInMemory, type FileBytes } from './file-bytes.ts';
import { SimulatedFile } from './file.ts';
import { OverwrittenSectors, sectorBytes } from './overwritten-sectors.ts';
import { UnwrittenPages } from './unwritten-pages.ts';

/** The probability that a power failure leaves zeros instead of lost appends. */
const zerosChance = 0.25;

export interface FileLoss {
  /** The bytes that are gone or have changed. */
  readonly bytesLost: number;
  /** How many of the lost bytes remain as zeros at the end of the file. */
  readonly zerosLeft: number;
}

export class ByteTornFile extends SimulatedFile {
  readonly #durability = new Durability();
  readonly #overwritten = new OverwrittenSectors();
  readonly #unwritten = new UnwrittenPages();
  #isSynced = true;

  constructor(bytes: FileBytes = new BytesInMemory()) {
    super(bytes);
  }

  /** The synced bytes that no truncation has affected since. */
  get intactLength(): number {
    return this.#durability.intactLength;
  }

  get isSynced(): boolean {
    return this.#isSynced && this.#unwritten.isEmpty;
  }

  get damageableLength(): number {
    return this.#durability.settledLength;
  }

  protected get overwrittenSectors(): ReadonlySet<number> {
    return this.#overwritten.sectors;
  }

  write(position: number, bytes: Uint8Array): void {
    if (bytes.length === 0) return;
    if (position > this.size) this.resize(position);
    const end = position + bytes.length;
    this.#keepSynced(position, Math.min(end, this.size));
    this.#unwritten.change(position, end);
    this.bytes.write(position, bytes);
    this.#isSynced = false;
    this.forgetDamage(position, end);
  }

  /** Existing sectors are written as a whole. */
  failWrite(position: number, bytes: Uint8Array, random: Random): void {
    const end = position + random.integer(0, bytes.length);
    const whole = end < this.size ? Math.floor(end / sectorBytes) * sectorBytes : end;
    this.write(position, bytes.subarray(0, Math.max(0, whole - position)));
  }

  /** Keeps the synced content of what will be overwritten. */
  #keepSynced(start: number, end: number): void {
    const intact = Math.min(this.intactLength, this.size);
    if (start >= Math.min(end, intact)) return;
    this.withoutDamage(() =>
      this.#overwritten.keep(start, Math.min(end, intact), (from, to) =>
        this.bytes.read(from, Math.min(to, intact) - from),
      ),
    );
  }

  resize(length: number): void {
    if (length < this.size) return this.truncate(length);
    this.bytes.resize(length);
    this.#isSynced = false;
  }

  append(bytes: Uint8Array): void {
    this.bytes.write(this.size, bytes);
    this.#isSynced = false;
  }

  truncate(length: number): void {
    if (length >= this.size) return;
    const intact = Math.min(this.intactLength, this.size);
    this.#durability.truncate(length, this.bytes.read(length, Math.max(0, intact - length)));
    this.#overwritten.truncate(length);
    this.#unwritten.change(length, this.size);
    this.bytes.resize(length);
    this.#isSynced = false;
    this.forgetDamage(length, Infinity);
  }

  sync(): void {
    this.#durability.sync(this.size);
    this.rememberOverwritten();
    this.#overwritten.forget();
    this.#isSynced = true;
  }

  renamed(): void {
    this.#durability.rename(this.size);
  }

  /**
   * Fails to sync like an operating system that drops the pages it could not write: the last part
   * of the unsynced bytes becomes zeros, and counts as synced.
   */
  dropUnsynced(random: Random, kept: number = this.#durability.syncedLength): void {
    const length = this.size;
    const synced = Math.min(length, kept);
    // Truncating and extending again replaces a random unsynced tail with zeros.
    this.bytes.resize(random.integer(synced, Math.max(synced, length - 1)));
    this.bytes.resize(length);
    this.#restoreSectors(random);
    this.sync();
  }

  /** In half of the cases, the lost bytes can be read until the power fails. */
  failSync(random: Random): void {
    const kept = this.intactLength;
    const staysCached = random.fork('cached').chance(0.5);
    if (!staysCached) return this.dropUnsynced(random, kept);
    this.withoutDamage(() => {
      const cached = this.content();
      this.dropUnsynced(random, kept);
      this.#unwritten.add(cached, this.slice(0, this.size));
      this.bytes.write(0, cached);
    });
  }

  /**
   * Discards unsynced data at random. At least `kept` bytes remain, by default the synced ones.
   * With `zeros`, some of the lost bytes may remain as zeros.
   */
  losePower(random: Random, { kept, zeros }: { readonly kept?: number; zeros: boolean }): FileLoss {
    const { size } = this;
    // The file keeps its first `length` bytes. `restored` holds the bytes of an undone truncation.
    const { length, restored } = this.#durability.losePower(size, random, kept);
    let bytesLost = size - length;
    // Writes older content back, and counts the surviving bytes that this changes as lost.
    const countingWriter: Pick<FileBytes, 'write'> = {
      write: (position, older) => {
        const current = this.slice(
          position,
          Math.min(older.length, Math.max(0, length - position)),
        );
        for (let i = 0; i < current.length; i++) if (current[i] !== older[i]) bytesLost += 1;
        this.bytes.write(position, older);
      },
    };
    // Pages that a failed sync left only in the cache revert to their content on the disk.
    if (!this.#unwritten.isEmpty) this.withoutDamage(() => this.#unwritten.evict(countingWriter));
    this.bytes.resize(length);
    const leavesZeros =
      zeros && restored.length === 0 && length < size && random.chance(zerosChance);
    if (leavesZeros) this.bytes.resize(random.integer(length, size));
    const zerosLeft = this.size - length;
    this.append(restored);
    this.#restoreSectors(random, countingWriter);
    this.sync();
    return { bytesLost, zerosLeft };
  }

  /**
   * Reverts a random subset of the overwritten sectors to their synced content, which has no
   * flipped bits.
   */
  #restoreSectors(random: Random, into: Pick<FileBytes, 'write'> = this.bytes): void {
    for (const sector of this.#overwritten.restore(into, random))
      this.forgetDamage(sector * sectorBytes, (sector + 1) * sectorBytes);
  }
}
