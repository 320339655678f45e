/**
 * Keeps the content of a served disk's files in a folder, one file for each inode. Databases
 * reserve much more space than they use, so their files are too large for memory.
 */
import {
  closeSync,
  constants,
  ftruncateSync,
  mkdirSync,
  openSync,
  readdirSync,
  readSync,
  rmSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';
import type { ByteRange, FileBytes } from '../model/file-bytes.ts';
import { type BlockRange, BlockSet } from '../model/block-set.ts';
import { blockBytes } from './file-space.ts';

/**
 * How many descriptors are kept open. The limit of open files may be low, and a database has
 * thousands of files.
 */
const openMax = 100;

/** The unit in which changes are tracked for `DiskImages`. */
export const chunkBytes = 65_536;

export class FileStore {
  readonly folder: string;
  /** By inode number, for the files that have been written. */
  readonly contents = new Map<number, StoredBytes>();
  /** File descriptors by inode number, least recently used first. */
  readonly #descriptors = new Map<number, number>();

  constructor(folder: string) {
    this.folder = folder;
  }

  /** Creates the folder; files are stored only after that. Returns whether it is new. */
  create(): boolean {
    return mkdirSync(this.folder, { recursive: true }) !== undefined;
  }

  pathOf(inode: number): string {
    return join(this.folder, String(inode));
  }

  /** The file descriptor of an inode's content, valid until the next call. */
  open(inode: number): number {
    const found = this.#descriptors.get(inode);
    if (found !== undefined) {
      this.#descriptors.delete(inode);
      this.#descriptors.set(inode, found);
      return found;
    }
    for (const oldest of this.#descriptors.keys()) {
      if (this.#descriptors.size < openMax) break;
      this.#close(oldest);
    }
    const fd = openSync(this.pathOf(inode), constants.O_RDWR | constants.O_CREAT, 0o600);
    this.#descriptors.set(inode, fd);
    return fd;
  }

  remove(inode: number): void {
    this.#close(inode);
    this.contents.delete(inode);
    rmSync(this.pathOf(inode), { force: true });
  }

  /** Removes the content of all other inodes. */
  keepOnly(inodes: ReadonlySet<number>): void {
    for (const name of readdirSync(this.folder))
      if (!inodes.has(Number(name))) this.remove(Number(name));
  }

  #close(inode: number): void {
    const fd = this.#descriptors.get(inode);
    if (fd !== undefined) closeSync(fd);
    this.#descriptors.delete(inode);
  }
}

export class StoredBytes implements FileBytes {
  readonly #store: FileStore;
  readonly #inode: number;
  /** The blocks that were written. All others are holes. */
  readonly #blocks = new BlockSet();
  #changedChunks = new BlockSet();
  #length = 0;

  constructor(store: FileStore, inode: number) {
    this.#store = store;
    this.#inode = inode;
  }

  get length(): number {
    return this.#length;
  }

  read(position: number, length: number): Uint8Array {
    const bytes = Buffer.allocUnsafe(Math.max(0, Math.min(length, this.#length - position)));
    if (bytes.length > 0) readSync(this.#store.open(this.#inode), bytes, 0, bytes.length, position);
    return bytes;
  }

  write(position: number, bytes: Uint8Array): void {
    if (bytes.length === 0) return;
    const fd = this.#store.open(this.#inode);
    for (let written = 0; written < bytes.length;)
      written += writeSync(fd, bytes, written, bytes.length - written, position + written);
    this.#blocks.add(blocksOf(position, position + bytes.length));
    this.#changedChunks.add(blocksOf(position, position + bytes.length, chunkBytes));
    this.#store.contents.set(this.#inode, this);
    this.#length = Math.max(this.#length, position + bytes.length);
  }

  resize(length: number): void {
    if (length !== this.#length) ftruncateSync(this.#store.open(this.#inode), length);
    this.#blocks.delete([Math.ceil(length / blockBytes), Infinity]);
    if (length < this.#length) this.#changedChunks.add(blocksOf(length, this.#length, chunkBytes));
    this.#length = length;
  }

  /** The chunks that were written or truncated since the last call. */
  takeChangedChunks(): BlockSet {
    const changed = this.#changedChunks;
    this.#changedChunks = new BlockSet();
    return changed;
  }

  dataRanges(start: number, end: number): ByteRange[] {
    const last = Math.min(end, this.#length);
    if (start >= last) return [];
    return this.#blocks
      .within(blocksOf(start, last))
      .map(([from, to]) => [Math.max(start, from * blockBytes), Math.min(last, to * blockBytes)]);
  }
}

const blocksOf = (start: number, end: number, unitBytes = blockBytes): BlockRange => [
  Math.floor(start / unitBytes),
  Math.ceil(end / unitBytes),
];
