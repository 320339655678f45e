/** Reads the images that `DiskImages` has saved, and turns one into an ordinary folder. */
import {
  closeSync,
  existsSync,
  ftruncateSync,
  linkSync,
  lutimesSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  symlinkSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';
import type { PooledChunk, DiskImage, ImageFile, SavedImage } from './disk-images.ts';

/** The times of a node's images, ascending. */
export const imageTimesIn = (folder: string): number[] =>
  (existsSync(folder) ? readdirSync(folder) : [])
    .filter((name) => name.endsWith('.json'))
    .map((name) => Number(name.slice(0, -'.json'.length)))
    .toSorted((a, b) => a - b);

export function readImage(folder: string, timeNs: number): SavedImage {
  const image = JSON.parse(readFileSync(join(folder, `${timeNs}.json`), 'utf8')) as SavedImage;
  return 'pool' in image && !existsSync(image.pool)
    ? { why: 'later crashes needed its space' }
    : image;
}

/** Creates the entries with their contents and times, and the owner and mode of any new file. */
export function restoreImage(image: DiskImage, folder: string): void {
  using stack = new DisposableStack();
  const pool = stack.adopt(openSync(image.pool, 'r'), closeSync);
  const pathsByInode = new Map<number, string>();
  mkdirSync(folder, { recursive: true });
  for (const entry of image.entries) {
    const path = join(folder, entry.path);
    if (entry.kind === 'folder') mkdirSync(path);
    else if (entry.kind === 'link') symlinkSync(entry.target, path);
    else if (pathsByInode.has(entry.inode)) linkSync(pathsByInode.get(entry.inode)!, path);
    else {
      restoreFile(entry, pool, path);
      pathsByInode.set(entry.inode, path);
    }
  }
  // Each new name has changed the time of its folder.
  for (const { path, modifiedMs } of [...image.entries, { ...image.root, path: '' }])
    lutimesSync(join(folder, path), modifiedMs / 1000, modifiedMs / 1000);
}

/** The content of a file between its holes, each part in one piece. */
export function* dataOf(image: DiskImage, { chunks }: ImageFile): Generator<Buffer, void> {
  using stack = new DisposableStack();
  const pool = stack.adopt(openSync(image.pool, 'r'), closeSync);
  const parts: { start: number; end: number; chunks: Set<PooledChunk> }[] = [];
  for (const chunk of chunks.toSorted((a, b) => a.position - b.position)) {
    if (chunk.position > (parts.at(-1)?.end ?? -1))
      parts.push({ start: chunk.position, end: chunk.position, chunks: new Set() });
    const part = parts.at(-1)!;
    part.end = Math.max(part.end, chunk.position + chunk.length);
    part.chunks.add(chunk);
  }
  for (const part of parts) {
    const bytes = Buffer.alloc(part.end - part.start);
    // The original order decides where chunks overlap.
    for (const chunk of chunks.filter((each) => part.chunks.has(each)))
      readChunk(pool, chunk).copy(bytes, chunk.position - part.start);
    yield bytes;
  }
}

function restoreFile({ size, chunks }: ImageFile, pool: number, path: string): void {
  using stack = new DisposableStack();
  const file = stack.adopt(openSync(path, 'wx'), closeSync);
  ftruncateSync(file, size);
  for (const chunk of chunks) {
    const bytes = readChunk(pool, chunk);
    for (let written = 0; written < bytes.length;)
      written += writeSync(file, bytes, written, bytes.length - written, chunk.position + written);
  }
}

function readChunk(pool: number, { length, poolPosition }: PooledChunk): Buffer {
  const bytes = Buffer.alloc(length);
  readSync(pool, bytes, 0, length, poolPosition);
  return bytes;
}
