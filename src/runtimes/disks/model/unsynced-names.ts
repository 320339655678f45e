/**
 * The names of a folder that a power failure leaves: those of the last sync, and perhaps the first
 * of the changes since, in their order. File systems with a journal do so, and may keep a new name
 * before the file has its data.
 */
import type { Random } from '../../../core/random.ts';
import type { SimulatedFile } from './file.ts';

/** What a name means from now on; undefined removes it. */
export type NameOfFile = readonly [name: string, file: SimulatedFile | undefined];

/** File systems sync the oldest changes by themselves after a few seconds. */
const unsyncedMax = 32;

export class UnsyncedNames {
  #synced = new Map<string, SimulatedFile>();
  #changes: (readonly NameOfFile[])[] = [];

  /** Notes changes that take place together or not at all. */
  change(changes: readonly NameOfFile[]): void {
    this.#changes.push(changes);
    if (this.#changes.length > unsyncedMax) applyNames(this.#synced, this.#changes.shift()!);
  }

  sync(): void {
    for (const changes of this.#changes) applyNames(this.#synced, changes);
    this.#changes = [];
  }

  /** Returns the names that are left. */
  losePower(random: Random): Map<string, SimulatedFile> {
    if (this.#changes.length > 0) this.#changes.length = random.integer(0, this.#changes.length);
    this.sync();
    return new Map(this.#synced);
  }
}

export function applyNames(
  files: Map<string, SimulatedFile>,
  changes: readonly NameOfFile[],
): void {
  for (const [name, file] of changes)
    if (file === undefined) files.delete(name);
    else files.set(name, file);
}
