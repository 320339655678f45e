/**
 * Pages that a failed sync left in the cache. Linux marks them clean: reads return the new content,
 * also after a restart of the program, and no later sync writes it unless the page is changed
 * again. A power failure shows what the disk has.
 */
import type { FileBytes } from './file-bytes.ts';

export const pageBytes = 4096;

export class UnwrittenPages {
  /** The disk's content, by the position at which the page begins. */
  readonly #onDisk = new Map<number, Uint8Array>();

  get isEmpty(): boolean {
    return this.#onDisk.size === 0;
  }

  /** Records the pages in which the two contents of the file differ. */
  add(cached: Uint8Array, onDisk: Uint8Array): void {
    for (let start = 0; start < cached.length; start += pageBytes) {
      const page = onDisk.subarray(start, start + pageBytes);
      if (Buffer.compare(page, cached.subarray(start, start + pageBytes)) !== 0)
        this.#onDisk.set(start, new Uint8Array(page));
    }
  }

  /** A change of the bytes from `from` to `to` makes their whole pages dirty again. */
  change(from: number, to: number): void {
    if (this.isEmpty) return;
    for (const start of this.#onDisk.keys())
      if (start < to && start + pageBytes > from) this.#onDisk.delete(start);
  }

  /** Replaces the cached content by the disk's. */
  evict(file: Pick<FileBytes, 'write'>): void {
    for (const [start, page] of this.#onDisk) file.write(start, page);
    this.#onDisk.clear();
  }
}
