/**
 * The changes of names and sizes that are not durable yet. ext4 and XFS keep them in one journal,
 * so a power failure undoes only the most recent ones, each as a whole, and none that was
 * committed. POSIX promises less: a name is durable once its folder is synced, and a size once its
 * file is.
 */
import type { SimulatedFile } from '../file.ts';
import type { FolderInode, Inode } from '../inodes.ts';
import { applyNameChanges, leftAfterSync, type NameChange } from '../name-change.ts';
import type { LostRange } from './lost-ranges.ts';

/** When something changed. `order` counts the writes and journal entries of the whole disk. */
export interface Stamp {
  readonly order: number;
  readonly atMs: number;
}

export interface NamesEntry extends Stamp {
  readonly kind: 'names';
  readonly changes: readonly NameChange[];
  readonly undo: readonly NameChange[];
}

export interface LayoutEntry extends Stamp {
  readonly kind: 'truncate' | 'extend' | 'clear';
  readonly file: SimulatedFile;
  /** How much content `undo` keeps in memory. */
  readonly savedBytes: number;
  /** `target` is the file or its scratch copy, in which later entries must have been undone. */
  undo(target: SimulatedFile): readonly LostRange[];
}

export type JournalEntry = NamesEntry | LayoutEntry;

/** Which promises a disk keeps. `posix-names` has the contents of Linux and the names of POSIX. */
export type Guarantees = 'linux' | 'posix-names' | 'posix';

/** How the unsynced writes to one file reach the disk. */
export type WriteOrder = 'any-order' | 'in-order';

/** Beyond these limits the oldest entries become durable, as a file system may decide any time. */
const entriesMax = 256;
export const savedBytesMax = 64 * 2 ** 20;

export class MetadataJournal {
  readonly nowMs: () => number;
  readonly guarantees: Guarantees;
  readonly writeOrder: WriteOrder;
  /** The order at which the disk's program was last started. */
  startOrder = 0;
  #entries: JournalEntry[] = [];
  #order = 0;
  #committedOrder = 0;
  /** The inodes that the entries may name again; computed on demand. */
  #restorable: ReadonlySet<Inode | undefined> | undefined;

  constructor(nowMs: () => number, guarantees: Guarantees, writeOrder: WriteOrder = 'any-order') {
    this.nowMs = nowMs;
    this.guarantees = guarantees;
    this.writeOrder = writeOrder;
  }

  /** What a power failure may undo, oldest first. */
  get entries(): readonly JournalEntry[] {
    return this.#entries;
  }

  /** The last of `entries`: those that ext4 and XFS may undo. */
  get uncommitted(): readonly JournalEntry[] {
    return this.#entries.filter(({ order }) => order > this.#committedOrder);
  }

  stamp(): Stamp {
    this.#order += 1;
    return { order: this.#order, atMs: this.nowMs() };
  }

  /** Applies these changes as one atomic step. */
  change(changes: readonly NameChange[]): void {
    const stamp = this.stamp();
    for (const { folder, name, inode } of changes)
      if (folder.entries.get(name) !== undefined) contentOf(inode)?.replacedAnother(stamp.order);
    const undo = applyNameChanges(changes);
    // One host's power failure does not affect a shared folder.
    if (!changes.some(({ folder }) => folder.isShared))
      this.add({ kind: 'names', ...stamp, changes, undo });
  }

  add(entry: JournalEntry): void {
    this.#entries.push(entry);
    this.#restorable = undefined;
    let savedBytes = this.#entries.reduce((sum, each) => sum + savedBytesOf(each), 0);
    while (this.#entries.length > entriesMax || savedBytes > savedBytesMax) {
      const oldest = this.#entries.shift()!;
      savedBytes -= savedBytesOf(oldest);
      this.#committedOrder = Math.max(this.#committedOrder, oldest.order);
    }
  }

  /** Makes all entries durable on ext4 and XFS. */
  commit(): void {
    this.#committedOrder = this.#order;
    if (this.guarantees === 'linux') this.#keep([]);
    if (this.guarantees === 'posix-names')
      this.#keep(this.#entries.filter(({ kind }) => kind === 'names'));
  }

  /** ext4 and XFS commit for the `fsync` of a file that was just created or renamed. */
  commitIfNamed(inode: Inode): void {
    if (this.uncommitted.flatMap(nameChangesOf).some((each) => each.inode === inode)) this.commit();
  }

  sync(folder: FolderInode): void {
    this.commit();
    this.#keep(leftAfterSync(folder, this.#entries, nameChangesOf));
  }

  /** Makes the size and the blocks of the file durable. */
  syncLayout(file: SimulatedFile): void {
    this.commit();
    if (this.hasLayoutOf(file))
      this.#keep(this.#entries.filter((entry) => entry.kind === 'names' || entry.file !== file));
  }

  /** Whether a power failure may undo a change of the file's size or blocks. */
  hasLayoutOf(file: SimulatedFile): boolean {
    return this.#entries.some((entry) => entry.kind !== 'names' && entry.file === file);
  }

  syncAll(): void {
    this.#committedOrder = this.#order;
    this.#keep([]);
  }

  /** Whether a power failure may give the inode a name again. */
  mayRestore(inode: Inode): boolean {
    this.#restorable ??= new Set(
      this.#entries
        .flatMap((entry) => (entry.kind === 'names' ? entry.undo : []))
        .map((each) => each.inode),
    );
    return this.#restorable.has(inode);
  }

  #keep(entries: JournalEntry[]): void {
    this.#entries = entries;
    this.#restorable = undefined;
  }
}

export const nameChangesOf = (entry: JournalEntry): readonly NameChange[] =>
  entry.kind === 'names' ? entry.changes : [];

const savedBytesOf = (entry: JournalEntry): number =>
  entry.kind === 'names' ? 0 : entry.savedBytes;

const contentOf = (inode: Inode | undefined): SimulatedFile | undefined =>
  inode?.kind === 'file' && inode.isLoaded ? inode.content() : undefined;
