/** The ordinary folder that replaces a served disk while crash images are tried. */
import {
  chmodSync,
  lchownSync,
  lstatSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
} from 'node:fs';
import { join } from 'node:path';
import type { DiskImage, ImageAttributes } from '../disk-images.ts';
import { storeName } from '../host-files.ts';
import { restoreImage } from '../restore-image.ts';

/** Relative to the data folder, over which it is mounted. */
export const plainFolder = join(storeName, 'image');

export const readCrashImage = (path: string): DiskImage =>
  JSON.parse(readFileSync(path, 'utf8')) as DiskImage;

/** The folder itself stays, because it is mounted. */
export function replaceContent(folder: string, image: DiskImage): void {
  for (const name of readdirSync(folder)) rmSync(join(folder, name), { recursive: true });
  restoreImage(image, folder);
  setPermissions(folder, image.root);
  for (const entry of image.entries)
    if (entry.kind !== 'link') setPermissions(join(folder, entry.path), entry);
}

function setPermissions(path: string, { mode, uid, gid }: ImageAttributes): void {
  if (process.getuid?.() === 0) lchownSync(path, uid, gid);
  chmodSync(path, mode & 0o7777);
}

/** A configuration may write files before each start, and does so beneath the mount. */
export function moveNewFiles(from: string, to: string): void {
  for (const entry of readdirSync(from, { withFileTypes: true })) {
    if (entry.name === storeName) continue;
    const source = join(from, entry.name);
    const target = join(to, entry.name);
    if (entry.isDirectory() && lstatSync(target, { throwIfNoEntry: false })?.isDirectory()) {
      moveNewFiles(source, target);
      rmSync(source, { recursive: true });
    } else renameSync(source, target);
  }
}
