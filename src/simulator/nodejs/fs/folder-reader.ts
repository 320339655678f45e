/** The simulated `fs.Dir`, which lists the entries that a folder had when it was opened. */
import type { Dirent } from 'node:fs';

type Callback = (error: null, entry?: Dirent | null) => void;

export class FolderReader {
  readonly path: string;
  readonly #unread: Dirent[];

  constructor(path: string, entries: readonly Dirent[]) {
    this.path = path;
    this.#unread = [...entries];
  }

  /** The next entry; null after the last one. */
  readSync(): Dirent | null {
    return this.#unread.shift() ?? null;
  }

  read(callback?: Callback): Promise<Dirent | null> | undefined {
    if (callback === undefined) return Promise.resolve(this.readSync());
    process.nextTick(callback, null, this.readSync());
    return undefined;
  }

  closeSync(): void {
    this.#unread.length = 0;
  }

  close(callback?: Callback): Promise<void> | undefined {
    this.closeSync();
    if (callback === undefined) return Promise.resolve();
    process.nextTick(callback, null);
    return undefined;
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Dirent> {
    for (let entry = this.readSync(); entry !== null; entry = this.readSync()) yield entry;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.closeSync();
  }
}
