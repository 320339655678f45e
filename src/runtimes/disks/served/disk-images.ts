/**
 * Saves an image of a served disk before each restart of its node: what the crash left, before the
 * recovery changes it. Which crash matters is known only after the verdict, so all are saved.
 * It also saves crash images, of what a power loss would leave (ADR 48).
 *
 * An image is a list of files whose chunks are in a pool, a file that successive images share. Each
 * adds only the chunks that have changed, and none that holds only zeros.
 */
import { randomUUID } from 'node:crypto';
import { appendFileSync, constants, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '../../../core/errors.ts';
import type { PowerLoss } from '../../../core/faults/power-loss.ts';
import type { FileTree } from '../model/file-tree.ts';
import type { Attributes, FileInode, FolderInode, Inode } from '../model/inodes.ts';
import { previewFailure, type FailurePreview } from '../model/linux/power-failure.ts';
import type { OverlayBytes } from '../model/overlay-bytes.ts';
import { chunkBytes, type FileStore } from './file-store.ts';

const imageBytesMax = 128_000_000;
/** Pools with crash images stay until the run ends. */
const pinnedPoolsMax = 4;

export interface PooledChunk {
  readonly position: number;
  readonly length: number;
  readonly poolPosition: number;
}

export type ImageAttributes = Pick<Attributes, 'mode' | 'uid' | 'gid' | 'modifiedMs'>;

export interface ImageFile extends ImageAttributes {
  readonly kind: 'file';
  readonly path: string;
  readonly inode: number;
  readonly size: number;
  /** Where they overlap, the later one counts. */
  readonly chunks: readonly PooledChunk[];
}

export interface ImageLink extends ImageAttributes {
  readonly kind: 'link';
  readonly path: string;
  readonly target: string;
}

export type ImageEntry =
  | ImageFile
  | (ImageAttributes & { readonly kind: 'folder'; readonly path: string })
  | ImageLink;

export interface DiskImage {
  /** The path of the pool. */
  readonly pool: string;
  readonly dataBytes: number;
  readonly root: ImageAttributes;
  /** A folder comes before its content. */
  readonly entries: readonly ImageEntry[];
  /** The disk had extended attributes, which an image lacks. */
  readonly hadXattrs: boolean;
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
  readonly #pinnedPools = new Set<number>();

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
        this.#removePool(this.#poolNumber);
        this.#beginPool();
        write({ why: `it could not be saved: ${messageOf(error)}` });
      } catch {
        // The image is reported as missing.
      }
    }
  }

  /** Returns the loss, or why no image can be made. */
  saveCrash(tree: FileTree, state: string, id: number): PowerLoss | string {
    using preview = previewFailure(tree, state);
    if (hasXattrs(tree.root)) return 'it has extended attributes';
    if (this.#poolBytes > 2 * this.#bytesMax) this.#beginPool();
    if (!this.#pinnedPools.has(this.#poolNumber) && this.#pinnedPools.size >= pinnedPoolsMax)
      return 'its images have used up their space';
    try {
      mkdirSync(this.#folder, { recursive: true });
      const image = this.#imageOf(tree.root, preview.contents);
      if ('why' in image) return image.why;
      writeFileSync(crashImagePath(this.#folder, id), JSON.stringify(image));
      this.#pinnedPools.add(this.#poolNumber);
      return preview.loss;
    } catch (error) {
      // The pool may end in a part of a chunk.
      this.#beginPool();
      return `it could not be saved: ${messageOf(error)}`;
    }
  }

  #poolPath(number = this.#poolNumber): string {
    return join(this.#folder, `${this.#id}-${number}.pool`);
  }

  /** Only two unpinned pools exist at a time, so a long run loses its oldest images. */
  #beginPool(): void {
    this.#poolNumber += 1;
    this.#poolBytes = 0;
    this.#saved = new WeakMap();
    this.#removePool(this.#poolNumber - 2);
  }

  #removePool(number: number): void {
    if (!this.#pinnedPools.has(number)) rmSync(this.#poolPath(number), { force: true });
  }

  #imageOf(root: FolderInode, contents?: FailurePreview['contents']): SavedImage {
    const entries: ImageEntry[] = [];
    let dataBytes = 0;
    appendFileSync(this.#poolPath(), '');
    for (const [path, inode] of walk(root)) {
      const type = inode.attributes.mode & constants.S_IFMT;
      if (inode.kind === 'folder') entries.push({ kind: 'folder', path, ...attributesOf(inode) });
      else if (type === constants.S_IFLNK) {
        const target = Buffer.from(inode.content().content()).toString();
        entries.push({ kind: 'link', path, target, ...attributesOf(inode) });
      } else if (type === constants.S_IFREG) {
        const chunks: PooledChunk[] = [];
        const overlay = contents?.get(inode.content());
        for (const chunk of overlay ? this.#chunksWith(overlay, inode) : this.#chunksOf(inode)) {
          dataBytes += chunk.length;
          if (dataBytes > this.#bytesMax)
            return { why: `it had more than ${this.#bytesMax / 1e6} MB of data` };
          chunks.push(chunk);
        }
        const size = overlay?.length ?? inode.size;
        const file = { path, inode: inode.number, size, chunks };
        entries.push({ kind: 'file', ...file, ...attributesOf(inode) });
      }
    }
    return {
      pool: this.#poolPath(),
      dataBytes,
      root: attributesOf(root),
      entries,
      hadXattrs: hasXattrs(root),
    };
  }

  *#chunksWith(overlay: OverlayBytes, inode: FileInode): Generator<PooledChunk> {
    for (const chunk of this.#chunksOf(inode)) {
      const length = Math.min(chunk.length, overlay.baseLength - chunk.position);
      if (length > 0) yield { ...chunk, length };
    }
    for (const [position, page] of overlay.pages)
      yield this.#append(position, page.subarray(0, overlay.length - position));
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
    return zeros.subarray(0, bytes.length).equals(bytes)
      ? undefined
      : this.#append(position, bytes);
  }

  #append(position: number, bytes: Uint8Array): PooledChunk {
    const { length } = bytes;
    const poolPosition = this.#poolBytes;
    appendFileSync(this.#poolPath(), bytes);
    this.#poolBytes += length;
    return { position, length, poolPosition };
  }
}

export const crashImagePath = (folder: string, id: number): string => join(folder, `${id}.crash`);

const attributesOf = ({ attributes: { mode, uid, gid, modifiedMs } }: Inode): ImageAttributes => ({
  mode,
  uid,
  gid,
  modifiedMs,
});

const hasXattrs = (root: FolderInode): boolean =>
  Boolean(root.xattrs?.entries.size) || walk(root).some(([, { xattrs }]) => xattrs?.entries.size);

function* walk(folder: FolderInode, prefix = ''): Generator<[path: string, inode: Inode]> {
  for (const [name, inode] of folder.entries) {
    if (inode === undefined) continue;
    yield [prefix + name, inode];
    if (inode.kind === 'folder') yield* walk(inode, `${prefix}${name}/`);
  }
}
