/**
 * A copy of a disk's files in memory. A server may rename, cut or remove files before it gives up
 * on damage, so undoing the damage alone does not always let it start again.
 */
import type { SimulatedFile } from '../../model/file.ts';
import type { Attributes, FileInode, FolderInode, Inode } from '../../model/inodes.ts';
import { resizeFile, writeFile } from '../file-changes.ts';
import type { Volume } from '../volume.ts';
import { type DataChunks, dataChunksOf } from './data-chunks.ts';

interface SavedFile {
  readonly attributes: Attributes;
  readonly size: number;
  readonly chunks: DataChunks;
}

export class DiskCopy {
  readonly #volume: Volume;
  readonly #folders = new Map<FolderInode, ReadonlyMap<string, Inode | undefined>>();
  readonly #files = new Map<FileInode, SavedFile>();

  constructor(volume: Volume) {
    this.#volume = volume;
    this.#save(volume.disk.tree.root);
  }

  /** The disk must not be mounted. */
  restore(nowMs: number): void {
    const volume = this.#volume;
    // Each file is restored once, so that hard links stay links.
    const restored = new Map<Inode | undefined, FileInode>();
    for (const [inode, saved] of this.#files) restored.set(inode, this.#restoreFile(inode, saved));
    const changes = [...this.#folders].flatMap(([folder, entries]) =>
      [...new Set([...entries.keys(), ...folder.entries.keys()])]
        .map((name) => ({
          folder,
          name,
          inode: restored.get(entries.get(name)) ?? entries.get(name),
        }))
        .filter(({ name, inode }) => folder.entries.get(name) !== inode),
    );
    if (changes.length > 0) volume.change(nowMs, ...changes);
    volume.settle();
  }

  #save(inode: Inode | undefined): void {
    if (inode?.xattrs) this.#folders.set(inode.xattrs, new Map(inode.xattrs.entries));
    if (inode?.kind === 'folder') {
      this.#folders.set(inode, new Map(inode.entries));
      for (const child of inode.entries.values()) this.#save(child);
    } else if (inode !== undefined) {
      const attributes = structuredClone(inode.attributes);
      this.#files.set(inode, {
        attributes,
        size: inode.size,
        chunks: dataChunksOf(inode.content()),
      });
    }
  }

  #restoreFile(old: FileInode, saved: SavedFile): FileInode {
    const volume = this.#volume;
    const { attributes, size, chunks } = saved;
    // The content of a file without a name is gone.
    if (old.links > 0 && isUnchanged(old.content(), saved)) return old;
    const inode = volume.disk.tree.newFile(attributes.bornMs, attributes.mode);
    for (const [start, bytes] of chunks)
      writeFile(volume, inode, { start, bytes, isMapped: false });
    resizeFile(volume, inode, size);
    Object.assign(inode.attributes, attributes);
    if (old.xattrs) inode.xattrs = old.xattrs;
    return inode;
  }
}

function isUnchanged(file: SimulatedFile, { size, chunks }: SavedFile): boolean {
  if (file.size !== size) return false;
  const current = dataChunksOf(file);
  return (
    current.size === chunks.size &&
    chunks.entries().every(([start, bytes]) => current.get(start)?.equals(bytes))
  );
}
