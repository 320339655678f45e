/** The folders and files of a simulated disk. */
import { constants } from 'node:fs';
import { join } from 'node:path';
import { BytesInMemory, type FileBytes } from './file-bytes.ts';
import type { SimulatedFile } from './file.ts';
import {
  type Attributes,
  type FileInode,
  type FolderInode,
  type Inode,
  newFile,
  newFolder,
} from './inodes.ts';
import { CachedFile } from './linux/cached-file.ts';
import type { MetadataJournal } from './linux/metadata-journal.ts';
import type { NameChange } from './name-change.ts';
import { realInode, realNames } from './real-files.ts';

export class FileTree {
  /** The last inode number that was assigned. */
  #lastInodeNumber = 1;
  #changes = 0;
  readonly root: FolderInode;
  /** This host's mount points in shared folders, which the other hosts must not see. */
  readonly #mounts = new Map<FolderInode, Map<string, Inode>>();
  /** The changes of names that are not durable yet. */
  readonly journal: MetadataJournal;
  readonly #bytesOf: ((inode: number) => FileBytes) | undefined;

  /**
   * By default, the tree is an overlay on the real file system of this host. With `bytesOf`, which
   * supplies the storage for each new file, the tree starts empty.
   */
  constructor(journal: MetadataJournal, bytesOf?: (inode: number) => FileBytes) {
    this.journal = journal;
    this.#bytesOf = bytesOf;
    const real = bytesOf === undefined ? '/' : undefined;
    this.root = newFolder(1, attributesAt(0, 0o040_755), real);
  }

  /** A regular file, unless `mode` has another type. */
  newFile(nowMs: number, mode: number): FileInode {
    const number = (this.#lastInodeNumber += 1);
    const type = (mode & constants.S_IFMT) === 0 ? constants.S_IFREG : 0;
    const bytes = this.#bytesOf?.(number) ?? new BytesInMemory();
    return newFile(number, attributesAt(nowMs, type | mode), new CachedFile(bytes, this.journal));
  }

  #durableFile(content: Uint8Array): SimulatedFile {
    const bytes = new BytesInMemory();
    bytes.write(0, content);
    const file = new CachedFile(bytes, this.journal);
    file.sync();
    return file;
  }

  newFolder(nowMs: number, mode: number): FolderInode {
    return newFolder((this.#lastInodeNumber += 1), attributesAt(nowMs, 0o040_000 | mode));
  }

  /**
   * Looks up a name. On the first lookup in an overlaid folder, the entry is taken from the real
   * file system (`folder.real`), and a missing one is cached as `undefined`.
   */
  child(folder: FolderInode, name: string): Inode | undefined {
    const mounted = this.#mounts.get(folder)?.get(name);
    if (mounted !== undefined) return mounted;
    const { entries, real } = folder;
    if (real !== undefined && !entries.has(name)) {
      const inode = realInode(join(real, name), this.#lastInodeNumber + 1, (content) =>
        this.#durableFile(content),
      );
      if (inode !== undefined) this.#lastInodeNumber += 1;
      entries.set(name, inode);
    }
    const found = entries.get(name);
    if (found !== undefined && folder.isShared) found.isShared = true;
    return found;
  }

  /** Puts an inode under a name, durably and for this host only. */
  mount(folder: FolderInode, name: string, inode: Inode): void {
    if (!folder.isShared) folder.entries.set(name, inode);
    else this.#mounts.set(folder, new Map(this.#mounts.get(folder)).set(name, inode));
  }

  /** Trees that share folders need distinct inode numbers: programs compare them before a copy. */
  numberFrom(first: number): void {
    this.#lastInodeNumber = first;
  }

  /** Makes sure that there is a durable folder at this path, and that it is empty if `isNew`. */
  provideFolder(path: string, nowMs: number, isNew: boolean): void {
    const names = path.split('/').filter(Boolean);
    let folder = this.root;
    for (const [depth, name] of names.entries()) {
      let inode = this.child(folder, name);
      if (inode?.kind !== 'folder' || (isNew && depth === names.length - 1)) {
        inode = this.newFolder(nowMs, 0o755);
        folder.entries.set(name, inode);
      }
      folder = inode;
    }
  }

  /** The names in a folder, sorted. */
  names(folder: FolderInode): string[] {
    const names = new Set([...folder.entries.keys(), ...(this.#mounts.get(folder)?.keys() ?? [])]);
    if (folder.real !== undefined) for (const name of realNames(folder.real)) names.add(name);
    return [...names].filter((name) => this.child(folder, name) !== undefined).toSorted();
  }

  /**
   * Applies changes that a power failure keeps or undoes together. Each name must have been looked
   * up before.
   */
  change(...changes: readonly NameChange[]): void {
    this.#changes += 1;
    this.journal.change(changes);
  }

  /** How often names were changed. */
  get changes(): number {
    return this.#changes;
  }

  syncFolder(folder: FolderInode): void {
    this.journal.sync(folder);
  }

  /** Makes all names durable. */
  syncNames(): void {
    this.journal.syncAll();
  }

  /** Makes all names and all content durable. */
  settle(): void {
    this.syncNames();
    for (const file of this.files().values()) if (!file.isSynced) file.sync();
  }

  /** Whether the inode has a name, or may get one again in a power failure. */
  isNeeded(inode: Inode): boolean {
    return inode.links > 0 || this.journal.mayRestore(inode);
  }

  /** The unshared files that programs have opened, by path. A hard-linked file appears once. */
  files(): ReadonlyMap<string, SimulatedFile> {
    const found = new Map<SimulatedFile, string>();
    this.walk((path, inode, folder) => {
      if (inode.kind !== 'file' || !inode.isLoaded || (inode.isShared ?? folder.isShared)) return;
      if (!found.has(inode.content())) found.set(inode.content(), path);
    });
    return new Map([...found].map(([file, path]) => [path, file]));
  }

  /** Visits each name that has been created or looked up. Paths begin with a slash. */
  walk(onName: (path: string, inode: Inode, folder: FolderInode) => void): void {
    // A folder may be mounted below itself.
    const visited = new Set<FolderInode>();
    const visit = (folder: FolderInode, path: string): void => {
      if (visited.has(folder)) return;
      visited.add(folder);
      for (const [name, inode] of [...folder.entries, ...(this.#mounts.get(folder) ?? [])]) {
        if (inode === undefined) continue;
        onName(`${path}/${name}`, inode, folder);
        if (inode.kind === 'folder') visit(inode, `${path}/${name}`);
      }
    };
    visit(this.root, '');
  }
}

const attributesAt = (nowMs: number, mode: number): Attributes => ({
  mode,
  accessedMs: nowMs,
  modifiedMs: nowMs,
  changedMs: nowMs,
  bornMs: nowMs,
  uid: 0,
  gid: 0,
});
