/**
 * Saves the synced content of sectors that have been overwritten since the last sync. A disk writes
 * whole sectors in any order, so a power failure may restore each one independently.
 */
import type { Random } from '../../../core/random.ts';
import type { FileBytes } from './file-bytes.ts';

/** The smallest unit that disks write as a whole. */
export const sectorBytes = 512;

const none: ReadonlySet<number> = new Set();

export class OverwrittenSectors {
  /** The saved content by sector number. */
  readonly #synced = new Map<number, Buffer>();

  /**
   * Must be called before the bytes from `start` to `end` change. `read` returns the synced bytes
   * between two positions, as far as there are any.
   */
  keep(start: number, end: number, read: (from: number, to: number) => Uint8Array): void {
    const first = Math.floor(start / sectorBytes);
    const afterLast = Math.ceil(end / sectorBytes);
    let synced: Buffer | undefined;
    for (let sector = first; sector < afterLast; sector++) {
      if (this.#synced.has(sector)) continue;
      synced ??= Buffer.from(read(first * sectorBytes, afterLast * sectorBytes));
      const from = (sector - first) * sectorBytes;
      this.#synced.set(sector, synced.subarray(from, from + sectorBytes));
    }
  }

  get sectors(): ReadonlySet<number> {
    return this.#synced.size === 0 ? none : new Set(this.#synced.keys());
  }

  truncate(length: number): void {
    for (const [sector, bytes] of this.#synced) {
      const bytesKept = length - sector * sectorBytes;
      if (bytesKept <= 0) this.#synced.delete(sector);
      else if (bytesKept < bytes.length) this.#synced.set(sector, bytes.subarray(0, bytesKept));
    }
  }

  forget(): void {
    if (this.#synced.size > 0) this.#synced.clear();
  }

  /** Restores each sector with a chance of one half, and returns the restored sector numbers. */
  restore(file: Pick<FileBytes, 'write'>, random: Random): ReadonlySet<number> {
    const restored = [...this.#synced].filter(() => random.chance(0.5));
    for (const [sector, bytes] of restored) file.write(sector * sectorBytes, bytes);
    return new Set(restored.map(([sector]) => sector));
  }
}
