/**
 * Tracks which file names of a flat folder survive a power failure: the names at the last sync,
 * plus a random prefix of the changes since. Journaling file systems behave this way, and may keep
 * a new name even though the file's data was lost.
 */
import type { Random } from '../../../core/random.ts';
import type { ByteTornFile } from './byte-torn-file.ts';

/** Points a name at a file, or removes the name if `file` is undefined. */
export type NameOfFile = readonly [name: string, file: ByteTornFile | undefined];

/** Older changes count as synced, because file systems commit every few seconds. */
const unsyncedMax = 32;

export class UnsyncedNames {
  #synced = new Map<string, ByteTornFile>();
  #changes: (readonly NameOfFile[])[] = [];

  /** Records changes as one atomic step. */
  change(changes: readonly NameOfFile[]): void {
    this.#changes.push(changes);
    if (this.#changes.length > unsyncedMax) applyNames(this.#synced, this.#changes.shift()!);
  }

  sync(): void {
    for (const changes of this.#changes) applyNames(this.#synced, changes);
    this.#changes = [];
  }

  /** Returns the surviving files by name. */
  losePower(random: Random): Map<string, ByteTornFile> {
    if (this.#changes.length > 0) this.#changes.length = random.integer(0, this.#changes.length);
    this.sync();
    return new Map(this.#synced);
  }
}

export function applyNames(files: Map<string, ByteTornFile>, changes: readonly NameOfFile[]): void {
  for (const [name, file] of changes)
    if (file === undefined) files.delete(name);
    else files.set(name, file);
}
