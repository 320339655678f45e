/**
 * The file system on a served disk: a `SimulatedDisk` whose files the kernel knows by number.
 *
 * A removed file is kept while a process has it open, which the kernel reports, and while a power
 * failure may bring back its name.
 */
import { FileTree } from '../model/file-tree.ts';
import { SimulatedDisk } from '../model/disk.ts';
import type { FileInode, FolderInode, Inode } from '../model/inodes.ts';
import type { NameChange } from '../model/name-journal.ts';
import { FileStore, StoredBytes } from './file-store.ts';
import { OperationError } from './fuse/protocol.ts';

export class Volume {
  readonly store: FileStore;
  readonly disk: SimulatedDisk;
  /** What the kernel knows, with the number of its look-ups. */
  readonly #known = new Map<number, { readonly inode: Inode; lookUps: number }>();
  /** Files without a name that are still kept. */
  readonly #nameless = new Set<Inode>();

  constructor(folder: string) {
    this.store = new FileStore(folder);
    const tree = new FileTree((inode) => new StoredBytes(this.store, inode));
    this.disk = new SimulatedDisk(0, tree, false);
  }

  inode(number: number): Inode {
    const { root } = this.disk.tree;
    const inode = number === root.number ? root : this.#known.get(number)?.inode;
    if (inode === undefined) throw new OperationError('ESTALE');
    return inode;
  }

  folder(number: number): FolderInode {
    const inode = this.inode(number);
    if (inode.kind !== 'folder') throw new OperationError('ENOTDIR');
    return inode;
  }

  file(number: number): FileInode {
    const inode = this.inode(number);
    if (inode.kind !== 'file') throw new OperationError('EISDIR');
    return inode;
  }

  /** The kernel knows the inode from now on. */
  lookedUp(inode: Inode): void {
    const known = this.#known.get(inode.number) ?? { inode, lookUps: 0 };
    known.lookUps += 1;
    this.#known.set(inode.number, known);
  }

  forget(number: number, lookUps: number): void {
    const known = this.#known.get(number);
    if (known === undefined) return;
    known.lookUps -= lookUps;
    if (known.lookUps <= 0) this.#known.delete(number);
    this.removeUnneeded();
  }

  /** The kernel knows nothing any more, because the file system is not mounted. */
  forgetAll(): void {
    this.#known.clear();
    const numbers = new Set<number>();
    const visit = (folder: FolderInode): void => {
      for (const inode of folder.entries.values()) {
        if (inode?.kind === 'folder') visit(inode);
        else if (inode !== undefined) numbers.add(inode.number);
      }
    };
    visit(this.disk.tree.root);
    for (const { number } of this.#nameless) numbers.add(number);
    this.store.keepOnly(numbers);
    this.removeUnneeded();
  }

  /** Changes names, all or none of which survive a power failure. */
  change(nowMs: number, ...changes: readonly NameChange[]): void {
    const replaced = changes.map(({ folder, name }) => folder.entries.get(name));
    this.disk.tree.change(...changes);
    for (const { folder, inode } of changes) {
      folder.attributes.modifiedMs = nowMs;
      folder.attributes.changedMs = nowMs;
      if (inode !== undefined) inode.attributes.changedMs = nowMs;
    }
    for (const inode of replaced) {
      if (inode === undefined) continue;
      inode.attributes.changedMs = nowMs;
      if (inode.links === 0) this.#nameless.add(inode);
    }
    this.removeUnneeded();
  }

  removeUnneeded(): void {
    for (const inode of this.#nameless) {
      if (inode.links === 0 && (this.#known.has(inode.number) || this.disk.tree.isNeeded(inode)))
        continue;
      this.#nameless.delete(inode);
      if (inode.links === 0 && inode.kind === 'file') this.store.remove(inode.number);
    }
  }
}
