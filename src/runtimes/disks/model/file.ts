/**
 * One file of a simulated disk: its bytes, and which of them survive a power failure.
 *
 * Three helpers track what is not yet durable: `Durability` the length (appends and truncations),
 * `OverwrittenSectors` the writes in place, and `UnwrittenPages` the pages that a failed sync left
 * in the cache. The file also remembers the bits that a fault has flipped, so that they can be
 * repaired.
 */
import type { Random } from '../../../core/random.ts';
import { Durability } from './durability.ts';
import { BytesInMemory, type FileBytes } from './file-bytes.ts';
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

export class SimulatedFile {
  readonly #bytes: FileBytes;
  readonly #durability = new Durability();
  readonly #overwritten = new OverwrittenSectors();
  readonly #unwritten = new UnwrittenPages();
  /** The sectors that were overwritten before each of the last two syncs that found any. */
  #recentlyOverwritten: readonly ReadonlySet<number>[] = [];
  #isSynced = true;
  /** The bit offsets, from the start of the file, of the flipped bits that are still in it. */
  #flipped: number[] = [];

  constructor(bytes: FileBytes = new BytesInMemory()) {
    this.#bytes = bytes;
  }

  get size(): number {
    return this.#bytes.length;
  }

  /** The synced bytes that no truncation has affected since. */
  get intactLength(): number {
    return this.#durability.intactLength;
  }

  /** Whether a power failure would change nothing. */
  get isSynced(): boolean {
    return this.#isSynced && this.#unwritten.isEmpty;
  }

  content(): Uint8Array {
    return new Uint8Array(this.#bytes.read(0, this.size));
  }

  /** At most `length` bytes from `position`, valid until the file's next change. */
  slice(position: number, length: number): Uint8Array {
    return this.#bytes.read(position, length);
  }

  /** Overwrites or appends bytes. A gap after the end is filled with zeros. */
  write(position: number, bytes: Uint8Array): void {
    if (bytes.length === 0) return;
    if (position > this.size) this.resize(position);
    const end = position + bytes.length;
    this.#keepSynced(position, Math.min(end, this.size));
    this.#unwritten.change(position, end);
    this.#bytes.write(position, bytes);
    this.#isSynced = false;
    if (this.#flipped.length > 0)
      this.#flipped = this.#flipped.filter((bit) => bit < position * 8 || bit >= end * 8);
  }

  /** Keeps the synced content of what will be overwritten. */
  #keepSynced(start: number, end: number): void {
    const intact = Math.min(this.intactLength, this.size);
    if (start >= Math.min(end, intact)) return;
    // The content is saved without flipped bits, or a restore would bring back repaired damage.
    this.#toggleFlipped();
    this.#overwritten.keep(start, Math.min(end, intact), (from, to) =>
      this.#bytes.read(from, Math.min(to, intact) - from),
    );
    this.#toggleFlipped();
  }

  /** Truncates the file, or extends it with zeros. */
  resize(length: number): void {
    if (length < this.size) return this.truncate(length);
    this.#bytes.resize(length);
    this.#isSynced = false;
  }

  append(bytes: Uint8Array): void {
    this.#bytes.write(this.size, bytes);
    this.#isSynced = false;
  }

  truncate(length: number): void {
    if (length >= this.size) return;
    const intact = Math.min(this.intactLength, this.size);
    this.#durability.truncate(length, this.#bytes.read(length, Math.max(0, intact - length)));
    this.#overwritten.truncate(length);
    this.#unwritten.change(length, this.size);
    this.#bytes.resize(length);
    this.#isSynced = false;
    this.#flipped = this.#flipped.filter((bit) => bit < length * 8);
  }

  sync(): void {
    this.#durability.sync(this.size);
    const { sectors } = this.#overwritten;
    if (sectors.size > 0)
      this.#recentlyOverwritten = [sectors, ...this.#recentlyOverwritten.slice(0, 1)];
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
  failSync(random: Random, kept: number = this.#durability.syncedLength): void {
    const length = this.size;
    const synced = Math.min(length, kept);
    // Truncating and extending again replaces a random unsynced tail with zeros.
    this.#bytes.resize(random.integer(synced, Math.max(synced, length - 1)));
    this.#bytes.resize(length);
    this.#restoreSectors(random);
    this.sync();
  }

  /** As `failSync`, but the lost bytes can be read until the power fails. */
  failSyncInCache(random: Random, kept: number): void {
    this.#withoutDamage(() => {
      const cached = this.content();
      this.failSync(random, kept);
      this.#unwritten.add(cached, this.slice(0, this.size));
      this.#bytes.write(0, cached);
    });
  }

  /**
   * The length of the prefix in which bits may be flipped: the bytes whose damage no program can
   * mistake for an unfinished write.
   */
  get damageableLength(): number {
    return this.#durability.settledLength;
  }

  /**
   * Whether the bit's sector was overwritten recently. Such a bit must not be flipped: databases
   * write their log over preallocated space, and drop a damaged record at its end as unfinished.
   */
  isRecentlyOverwritten(bit: number): boolean {
    const sector = Math.floor(bit / 8 / sectorBytes);
    return [this.#overwritten.sectors, ...this.#recentlyOverwritten].some((sectors) =>
      sectors.has(sector),
    );
  }

  get flipped(): readonly number[] {
    return this.#flipped;
  }

  flipBit(bit: number): void {
    this.#toggle(bit);
    this.#flipped.push(bit);
  }

  /** Flips damaged bits back, unless they were overwritten. */
  repair(): void {
    this.#toggleFlipped();
    this.#flipped = [];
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
        this.#bytes.write(position, older);
      },
    };
    // Pages that a failed sync left only in the cache revert to their content on the disk.
    if (!this.#unwritten.isEmpty) this.#withoutDamage(() => this.#unwritten.evict(countingWriter));
    this.#bytes.resize(length);
    const leavesZeros =
      zeros && restored.length === 0 && length < size && random.chance(zerosChance);
    if (leavesZeros) this.#bytes.resize(random.integer(length, size));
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
  #restoreSectors(random: Random, into: Pick<FileBytes, 'write'> = this.#bytes): void {
    const restored = this.#overwritten.restore(into, random);
    this.#flipped = this.#flipped.filter((bit) => !restored.has(Math.floor(bit / 8 / sectorBytes)));
  }

  /**
   * Runs `work` with the flipped bits repaired, and flips them again afterwards. Content that
   * `work` saves is then free of damage.
   */
  #withoutDamage(work: () => void): void {
    const flipped = this.#flipped;
    this.repair();
    work();
    for (const bit of flipped) this.flipBit(bit);
  }

  #toggleFlipped(): void {
    for (const bit of this.#flipped) this.#toggle(bit);
  }

  #toggle(bit: number): void {
    const position = Math.floor(bit / 8);
    const [byte = 0] = this.#bytes.read(position, 1);
    this.#bytes.write(position, Uint8Array.of(byte ^ (1 << (bit % 8))));
  }
}
