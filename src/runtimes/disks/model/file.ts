/**
 * One file of a simulated disk: its bytes, and the bits that a fault has flipped, so that they can
 * be repaired. The subclass `CachedFile` tracks what survives a power failure.
 */
import type { Random } from '../../../core/random.ts';
import { type ByteRange, type FileBytes, sectorBytes } from './file-bytes.ts';

export abstract class SimulatedFile {
  protected readonly bytes: FileBytes;
  /** The sectors that were overwritten before each of the last two syncs that found any. */
  #recentlyOverwritten: readonly ReadonlySet<number>[] = [];
  /** The bit offsets, from the start of the file, of the flipped bits that are still in it. */
  #flipped: number[] = [];

  constructor(bytes: FileBytes) {
    this.bytes = bytes;
  }

  /** Whether a power failure would change nothing. */
  abstract get isSynced(): boolean;

  /**
   * The length of the prefix in which bits may be flipped: the bytes whose damage no program can
   * mistake for an unfinished write.
   */
  abstract get damageableLength(): number;

  /** The synced sectors that have been overwritten since the last sync. */
  protected abstract get overwrittenSectors(): ReadonlySet<number>;

  /** Overwrites or appends bytes. A gap after the end is filled with zeros. */
  abstract write(position: number, bytes: Uint8Array): void;

  abstract append(bytes: Uint8Array): void;

  /** Truncates the file, or extends it with zeros. */
  abstract resize(length: number): void;

  abstract truncate(length: number): void;

  abstract sync(): void;

  abstract renamed(): void;

  /** Called when the file is renamed over another, with the position of that in the journal. */
  abstract replacedAnother(order: number): void;

  /** Applies the part of a failed write that still takes effect. */
  abstract failWrite(position: number, bytes: Uint8Array, random: Random): void;

  /** Loses unsynced data in a way that the next sync does not report. */
  abstract failSync(): void;

  get size(): number {
    return this.bytes.length;
  }

  /** The parts that are not holes. */
  dataRanges(): ByteRange[] {
    return this.bytes.dataRanges(0, this.size);
  }

  content(): Uint8Array {
    return new Uint8Array(this.bytes.read(0, this.size));
  }

  /** At most `length` bytes from `position`, valid until the file's next change. */
  slice(position: number, length: number): Uint8Array {
    return this.bytes.read(position, length);
  }

  /**
   * Whether the bit's sector was overwritten recently. Such a bit must not be flipped: databases
   * write their log over preallocated space, and drop a damaged record at its end as unfinished.
   */
  isRecentlyOverwritten(bit: number): boolean {
    const sector = Math.floor(bit / 8 / sectorBytes);
    return [this.overwrittenSectors, ...this.#recentlyOverwritten].some((sectors) =>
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

  /** Must be called by each sync, before it forgets `overwrittenSectors`. */
  protected rememberOverwritten(): void {
    const sectors = this.overwrittenSectors;
    if (sectors.size > 0)
      this.#recentlyOverwritten = [sectors, ...this.#recentlyOverwritten.slice(0, 1)];
  }

  /** Forgets the flipped bits in bytes that were replaced. */
  protected forgetDamage(start: number, end: number): void {
    if (this.#flipped.length > 0)
      this.#flipped = this.#flipped.filter((bit) => bit < start * 8 || bit >= end * 8);
  }

  /**
   * Runs `work` with the flipped bits repaired, and flips those again that are still in the file.
   * Content that `work` saves is then free of damage, and cannot bring it back after a repair.
   */
  protected withoutDamage<T>(work: () => T): T {
    const flipped = this.#flipped;
    if (flipped.length === 0) return work();
    this.#toggleFlipped();
    this.#flipped = [];
    const result = work();
    for (const bit of flipped) if (bit < this.size * 8) this.flipBit(bit);
    return result;
  }

  #toggleFlipped(): void {
    for (const bit of this.#flipped) this.#toggle(bit);
  }

  #toggle(bit: number): void {
    const position = Math.floor(bit / 8);
    const [byte = 0] = this.bytes.read(position, 1);
    this.bytes.write(position, Uint8Array.of(byte ^ (1 << (bit % 8))));
  }
}
