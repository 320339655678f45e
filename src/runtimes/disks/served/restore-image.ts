/** Reads the images that `DiskImages` has saved, and turns one into an ordinary folder. */
import {
  closeSync,
  existsSync,
  ftruncateSync,
  futimesSync,
  linkSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  symlinkSync,
  writeSync,
} from 'node:fs';
import { isAbsolute, join } from 'node:path';
import type { PooledChunk, DiskImage, ImageEntry, ImageFile, SavedImage } from './disk-images.ts';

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

export type SecretTest = (bytes: Buffer) => boolean;

/** A secret may cross from one chunk into the next. */
const overlapBytes = 4096;

/**
 * Returns the paths that were left out: with `hasSecret`, the files that have one, and links that
 * may lead out of the folder, which an upload of the results would follow. Owners and permissions
 * are those of any new file, so that any reader of the results can read these too.
 */
export function restoreImage(image: DiskImage, folder: string, hasSecret?: SecretTest): string[] {
  using stack = new DisposableStack();
  const pool = stack.adopt(openSync(image.pool, 'r'), closeSync);
  const leftOut: string[] = [];
  const pathsByInode = new Map<number, string>();
  mkdirSync(folder, { recursive: true });
  for (const entry of image.entries) {
    const path = join(folder, entry.path);
    if (leftOut.some((each) => entry.path.startsWith(`${each}/`))) continue;
    if (hasSecret && mayLeak(entry, pool, hasSecret)) leftOut.push(entry.path);
    else if (entry.kind === 'folder') mkdirSync(path);
    else if (entry.kind === 'link') symlinkSync(entry.target, path);
    else if (pathsByInode.has(entry.inode)) linkSync(pathsByInode.get(entry.inode)!, path);
    else {
      restoreFile(entry, pool, path);
      pathsByInode.set(entry.inode, path);
    }
  }
  return leftOut;
}

function mayLeak(entry: ImageEntry, pool: number, hasSecret: SecretTest): boolean {
  if (hasSecret(Buffer.from(entry.path))) return true;
  if (entry.kind === 'folder') return false;
  if (entry.kind === 'link') {
    const { target } = entry;
    return isAbsolute(target) || target.split('/').includes('..') || hasSecret(Buffer.from(target));
  }
  let window = Buffer.alloc(0);
  return entry.chunks.some((chunk) => {
    window = Buffer.concat([window.subarray(-overlapBytes), readChunk(pool, chunk)]);
    return hasSecret(window);
  });
}

function restoreFile({ size, modifiedMs, chunks }: ImageFile, pool: number, path: string): void {
  using stack = new DisposableStack();
  const file = stack.adopt(openSync(path, 'wx'), closeSync);
  ftruncateSync(file, size);
  for (const chunk of chunks) {
    const bytes = readChunk(pool, chunk);
    for (let written = 0; written < bytes.length;)
      written += writeSync(file, bytes, written, bytes.length - written, chunk.position + written);
  }
  futimesSync(file, modifiedMs / 1000, modifiedMs / 1000);
}

function readChunk(pool: number, { length, poolPosition }: PooledChunk): Buffer {
  const bytes = Buffer.alloc(length);
  readSync(pool, bytes, 0, length, poolPosition);
  return bytes;
}
