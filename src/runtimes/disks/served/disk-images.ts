/**
 * Saves an image of a served disk before each restart of its node: what the crash left, before the
 * recovery changes it. Which crash matters is known only after the verdict, so all are saved.
 *
 * An image is a list of files whose chunks are in a pool, a file that successive images share. Each
 * adds only the chunks that have changed, and none that holds only zeros.
 */
import { randomUUID } from 'node:crypto';
import { appendFileSync, constants, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '../../../core/errors.ts';
import type { FileInode, FolderInode, Inode } from '../model/inodes.ts';
import { chunkBytes, type FileStore } from './file-store.ts';

const imageBytesMax = 128_000_000;

export interface PooledChunk {
  readonly position: number;
  readonly length: number;
  readonly poolPosition: number;
}

export interface ImageFile {
  readonly kind: 'file';
  readonly path: string;
  readonly inode: number;
  readonly size: number;
  readonly modifiedMs: number;
  readonly chunks: readonly PooledChunk[];
}

export type ImageEntry =
  | ImageFile
  | { readonly kind: 'folder'; readonly path: string }
  | { readonly kind: 'link'; readonly path: string; readonly target: string };

export interface DiskImage {
  /** The path of the pool. */
  readonly pool: string;
  readonly dataBytes: number;
  /** A folder comes before its content. */
  readonly entries: readonly ImageEntry[];
}

/** The content of `TIME.json`. */
export type SavedImage = DiskImage | { readonly why: string };

/** The saved chunks of a file by their number. One of zeros is undefined. */
type SavedChunks = Map<number, PooledChunk | undefined>;

const zeros = Buffer.alloc(chunkBytes);

export class DiskImages {
  readonly #store: FileStore;
  readonly #folder: string;
  readonly #bytesMax: number;
  /** The trials of the first start have new disks, which save to the same folder. */
  readonly #id = randomUUID();
  #saved = new WeakMap<FileInode, SavedChunks>();
  #poolNumber = 0;
  #poolBytes = 0;

  constructor(store: FileStore, folder: string, bytesMax = imageBytesMax) {
    this.#store = store;
    this.#folder = folder;
    this.#bytesMax = bytesMax;
  }

  /** Never throws: a run does not depend on its images. */
  save(root: FolderInode, timeNs: number): void {
    const write = (image: SavedImage): void =>
      writeFileSync(join(this.#folder, `${timeNs}.json`), JSON.stringify(image));
    try {
      mkdirSync(this.#folder, { recursive: true });
      if (this.#poolBytes > 2 * this.#bytesMax) this.#beginPool();
      write(this.#imageOf(root));
    } catch (error) {
      try {
        // The host's disk may be full, and the run needs the space.
        rmSync(this.#poolPath(), { force: true });
        this.#beginPool();
        write({ why: `it could not be saved: ${messageOf(error)}` });
      } catch {
        // The image is reported as missing.
      }
    }
  }

  #poolPath(number = this.#poolNumber): string {
    return join(this.#folder, `${this.#id}-${number}.pool`);
  }

  /** Only two pools exist at a time, so a long run loses its oldest images. */
  #beginPool(): void {
    this.#poolNumber += 1;
    this.#poolBytes = 0;
    this.#saved = new WeakMap();
    rmSync(this.#poolPath(this.#poolNumber - 2), { force: true });
  }

  #imageOf(root: FolderInode): SavedImage {
    const entries: ImageEntry[] = [];
    let dataBytes = 0;
    appendFileSync(this.#poolPath(), '');
    for (const [path, inode] of walk(root)) {
      const { mode, modifiedMs } = inode.attributes;
      const type = mode & constants.S_IFMT;
      if (inode.kind === 'folder') entries.push({ kind: 'folder', path });
      else if (type === constants.S_IFLNK) {
        const target = Buffer.from(inode.content().content()).toString();
        entries.push({ kind: 'link', path, target });
      } else if (type === constants.S_IFREG) {
        const chunks: PooledChunk[] = [];
        for (const chunk of this.#chunksOf(inode)) {
          dataBytes += chunk.length;
          if (dataBytes > this.#bytesMax)
            return { why: `it had more than ${this.#bytesMax / 1e6} MB of data` };
          chunks.push(chunk);
        }
        const { number, size } = inode;
        entries.push({ kind: 'file', path, inode: number, size, modifiedMs, chunks });
      }
    }
    return { pool: this.#poolPath(), dataBytes, entries };
  }

  *#chunksOf(inode: FileInode): Generator<PooledChunk> {
    const content = this.#store.contents.get(inode.number);
    if (content === undefined) return;
    const saved: SavedChunks = this.#saved.get(inode) ?? new Map();
    this.#saved.set(inode, saved);
    const changed = content.takeChangedChunks();
    for (const number of saved.keys())
      if (changed.covers([number, number + 1])) saved.delete(number);
    let number = 0;
    for (const [start, end] of content.dataRanges(0, content.length)) {
      number = Math.max(number, Math.floor(start / chunkBytes));
      for (; number * chunkBytes < end; number++) {
        const position = number * chunkBytes;
        if (!saved.has(number))
          saved.set(number, this.#addToPool(position, content.read(position, chunkBytes)));
        const chunk = saved.get(number);
        if (chunk !== undefined) yield chunk;
      }
    }
  }

  #addToPool(position: number, bytes: Uint8Array): PooledChunk | undefined {
    const { length } = bytes;
    if (zeros.subarray(0, length).equals(bytes)) return undefined;
    const poolPosition = this.#poolBytes;
    appendFileSync(this.#poolPath(), bytes);
    this.#poolBytes += length;
    return { position, length, poolPosition };
  }
}

function* walk(folder: FolderInode, prefix = ''): Generator<[path: string, inode: Inode]> {
  for (const [name, inode] of folder.entries) {
    if (inode === undefined) continue;
    yield [prefix + name, inode];
    if (inode.kind === 'folder') yield* walk(inode, `${prefix}${name}/`);
  }
}
