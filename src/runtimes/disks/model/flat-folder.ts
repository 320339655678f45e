/**
 * The files of a demo program: the root folder of a simulated disk, with the calls of Env's
 * `Files`. It has no state besides the disk's.
 */
import type { SimulatedDisk } from './disk.ts';
import type { SimulatedFile } from './file.ts';
import type { FileInode, Inode } from './inodes.ts';
import type { NameChange } from './name-change.ts';

export class FlatFolder {
  readonly #disk: SimulatedDisk;

  constructor(disk: SimulatedDisk) {
    this.#disk = disk;
  }

  /** Sorted. */
  list(): string[] {
    return [...this.#disk.tree.root.entries.keys()].filter((name) => this.has(name)).toSorted();
  }

  has(name: string): boolean {
    return this.#find(name) !== undefined;
  }

  read(name: string): Uint8Array | undefined {
    return this.#find(name)?.content().content();
  }

  /** Creates the file if needed. */
  file(name: string): SimulatedFile {
    const found = this.#find(name);
    if (found !== undefined) return found.content();
    const { tree } = this.#disk;
    const inode = tree.newFile(0, 0o644);
    tree.change(this.#naming(name, inode));
    return inode.content();
  }

  append(name: string, bytes: Uint8Array): void {
    const file = this.file(name);
    this.#disk.write(file, file.size, bytes);
  }

  truncate(name: string, length: number): void {
    this.#disk.resize(this.file(name), length);
  }

  rename(from: string, to: string): void {
    const inode = this.#find(from);
    if (inode === undefined) throw new Error(`there is no file ${from}`);
    this.#disk.tree.change(this.#naming(from, undefined), this.#naming(to, inode));
    inode.content().renamed();
  }

  remove(name: string): void {
    if (this.has(name)) this.#disk.tree.change(this.#naming(name, undefined));
  }

  syncFile(name: string): void {
    this.#disk.sync(this.file(name));
  }

  syncFolder(): void {
    this.#disk.syncNames(this.#disk.tree.root);
  }

  /** Unlike `FileTree.child`, this never falls back on the host's real files. */
  #find(name: string): FileInode | undefined {
    const inode = this.#disk.tree.root.entries.get(name);
    return inode?.kind === 'file' ? inode : undefined;
  }

  #naming(name: string, inode: Inode | undefined): NameChange {
    return { folder: this.#disk.tree.root, name, inode };
  }
}
