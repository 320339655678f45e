/**
 * The file system that FUSE serves to a node: a `SimulatedDisk` whose files the kernel knows by
 * inode number.
 *
 * A removed file is kept while a process has it open, which the kernel reports, and while a power
 * failure may bring back its name.
 */
import type { CrashState } from '../../../core/faults/crash-state.ts';
import type { DiskModel } from '../../../core/faults/disk-model.ts';
import type { PowerLoss } from '../../../core/faults/power-loss.ts';
import type { Random } from '../../../core/random.ts';
import { FileTree } from '../model/file-tree.ts';
import { SimulatedDisk } from '../model/disk.ts';
import type { FileInode, FolderInode, Inode } from '../model/inodes.ts';
import type { ByteRange } from '../model/file-bytes.ts';
import type { CachedFile } from '../model/linux/cached-file.ts';
import { crashStatesOf } from '../model/linux/crash-states.ts';
import { MetadataJournal, type WriteOrder } from '../model/linux/metadata-journal.ts';
import { TreePaths } from '../model/linux/tree-paths.ts';
import type { NameChange } from '../model/name-change.ts';
import { FileSpace } from './file-space.ts';
import { FileStore, StoredBytes } from './file-store.ts';
import { OperationError } from './fuse/protocol.ts';
import { JournalTransaction } from './transaction.ts';

export class Volume {
  readonly writeCounts = { all: 0, longerThanSector: 0 };
  readonly writeOrder: WriteOrder;
  readonly store: FileStore;
  readonly disk: SimulatedDisk;
  /** Models ext4's journal, to decide whether a file's sync also makes names durable. */
  readonly transaction = new JournalTransaction();
  /** Which blocks each changed file occupies. */
  readonly #spaces = new Map<FileInode, FileSpace>();
  /** The inodes that the kernel references, with their FUSE look-up counts. */
  readonly #referenced = new Map<number, { readonly inode: Inode; lookUps: number }>();
  /** Unlinked files that are still kept. */
  readonly #unlinked = new Set<Inode>();
  readonly #journal: MetadataJournal;
  /** Kept until a name changes. */
  #paths: TreePaths | undefined;

  constructor(folder: string, model: DiskModel = 'linux') {
    this.store = new FileStore(folder);
    const guarantees = model === 'posix' ? 'posix' : 'linux';
    this.writeOrder = model === 'ordered' ? 'in-order' : 'any-order';
    this.#journal = new MetadataJournal(() => performance.now(), guarantees, this.writeOrder);
    const tree = new FileTree(this.#journal, (inode) => new StoredBytes(this.store, inode));
    this.disk = new SimulatedDisk(0, tree);
  }

  find(number: number): Inode | undefined {
    const { root } = this.disk.tree;
    return number === root.number ? root : this.#referenced.get(number)?.inode;
  }

  /** The inodes that the kernel references, the oldest first. */
  cachedInodes(): Inode[] {
    return Array.from(this.#referenced.values(), ({ inode }) => inode);
  }

  inode(number: number): Inode {
    const inode = this.find(number);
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

  contentOf(inode: FileInode): CachedFile {
    return inode.content() as CachedFile;
  }

  /** Must be called before the file changes. Its content until then counts as written. */
  spaceOf(inode: FileInode): FileSpace {
    const space = this.#spaces.get(inode) ?? new FileSpace(inode.size);
    this.#spaces.set(inode, space);
    return space;
  }

  /** `isDataOnly` is `fdatasync`. With `range`, only its pages are written, as for `O_DSYNC`. */
  syncFile(inode: FileInode, isDataOnly: boolean, range?: ByteRange): void {
    const file = this.contentOf(inode);
    this.disk.sync({
      sync: () => file.sync(range),
      failSync: () => file.failSync(range),
    });
    this.#spaces.get(inode)?.sync();
    if (this.transaction.sync(inode, isDataOnly)) this.commit();
  }

  /** Commits the journal, which on ext4 and XFS makes all names and truncations durable. */
  commit(): void {
    this.transaction.commit();
    this.#journal.commit();
    this.removeUnneeded();
  }

  /** Makes all names and all content durable. */
  settle(): void {
    this.disk.tree.settle();
    for (const inode of this.#unlinked) if (inode.kind === 'file') inode.content().sync();
    for (const space of this.#spaces.values()) space.sync();
    this.transaction.forgetDelayed();
    this.commit();
  }

  /** The harshest first. */
  crashStates(): CrashState[] {
    this.#paths ??= new TreePaths(this.disk.tree);
    return crashStatesOf(this.#journal, this.#paths);
  }

  /** The disk must not be mounted. */
  losePower(random: Random, state?: string): PowerLoss {
    const loss = this.disk.losePower(random, state);
    this.#paths = undefined;
    for (const [inode, space] of this.#spaces) {
      if (inode.links === 0) this.#spaces.delete(inode);
      else space.losePower(inode.size);
    }
    this.transaction.forgetDelayed();
    this.transaction.commit();
    this.forgetAll();
    return loss;
  }

  /** Counts a kernel reference to the inode. */
  lookedUp(inode: Inode): void {
    const reference = this.#referenced.get(inode.number) ?? { inode, lookUps: 0 };
    reference.lookUps += 1;
    this.#referenced.set(inode.number, reference);
  }

  /** Keeps a new file without a name as long as the kernel references it. */
  addUnnamed(inode: FileInode): void {
    this.#unlinked.add(inode);
  }

  forget(number: number, lookUps: number): void {
    const reference = this.#referenced.get(number);
    if (reference === undefined) return;
    reference.lookUps -= lookUps;
    if (reference.lookUps <= 0) this.#referenced.delete(number);
    this.removeUnneeded();
  }

  /** Drops all kernel references after an unmount, and deletes the content of unreachable files. */
  forgetAll(): void {
    this.#referenced.clear();
    const numbers = new Set<number>();
    const visit = (folder: FolderInode): void => {
      for (const inode of folder.entries.values()) {
        if (inode?.kind === 'folder') visit(inode);
        else if (inode !== undefined) numbers.add(inode.number);
      }
    };
    visit(this.disk.tree.root);
    for (const { number } of this.#unlinked) numbers.add(number);
    this.store.keepOnly(numbers);
    this.removeUnneeded();
  }

  /** Applies name changes that a power failure keeps or undoes together. */
  change(nowMs: number, ...changes: readonly NameChange[]): void {
    const replaced = changes.map(({ folder, name }) => folder.entries.get(name));
    this.disk.tree.change(...changes);
    this.#paths = undefined;
    for (const { folder, inode } of changes) {
      folder.attributes.modifiedMs = nowMs;
      folder.attributes.changedMs = nowMs;
      if (inode === undefined) continue;
      inode.attributes.changedMs = nowMs;
      this.transaction.change(inode, 'attributes');
    }
    for (const inode of replaced) {
      if (inode === undefined) continue;
      inode.attributes.changedMs = nowMs;
      this.transaction.change(inode, 'attributes');
      if (inode.links === 0) this.#unlinked.add(inode);
    }
    this.removeUnneeded();
  }

  /**
   * Deletes the content of unlinked files that the kernel does not reference and that no power
   * failure can bring back. A file that has a name again only leaves the set.
   */
  removeUnneeded(): void {
    for (const inode of this.#unlinked) {
      if (
        inode.links === 0 &&
        (this.#referenced.has(inode.number) || this.disk.tree.isNeeded(inode))
      )
        continue;
      this.#unlinked.delete(inode);
      if (inode.links > 0 || inode.kind !== 'file') continue;
      this.store.remove(inode.number);
      this.#spaces.delete(inode);
    }
  }
}
