/** Decides which entries of a disk's image may be among the results, and writes them there. */
import { chmodSync, lchownSync, statSync } from 'node:fs';
import { isAbsolute, join } from 'node:path';
import { holdsSecret } from '../../redaction/binary.ts';
import { redactor } from '../../redaction/current.ts';
import type { DiskImage, ImageEntry, ImageLink } from '../../runtimes/disks/served/disk-images.ts';
import { dataOf, restoreImage } from '../../runtimes/disks/served/restore-image.ts';

export interface KeptFiles {
  /** With only the entries that are written. */
  readonly image: DiskImage;
  /** The redacted paths of the entries with a secret. A folder stands for its content. */
  readonly leftOut: readonly string[];
  /** Not written, because an upload of the results would follow them. */
  readonly outwardLinks: readonly ImageLink[];
  /** Secrets have cost the disk every file that had any content. */
  readonly lacksAllFiles: boolean;
}

export function keptFilesOf(image: DiskImage, keepsAll: boolean): KeptFiles {
  if (keepsAll) return { image, leftOut: [], outwardLinks: [], lacksAllFiles: false };
  const entries: ImageEntry[] = [];
  const leftOut: string[] = [];
  const outwardLinks: ImageLink[] = [];
  for (const entry of image.entries) {
    if (leftOut.some((each) => entry.path.startsWith(`${each}/`))) continue;
    if (hasSecret(image, entry)) leftOut.push(entry.path);
    else if (entry.kind === 'link' && mayLeadOutside(entry)) outwardLinks.push(entry);
    else entries.push(entry);
  }
  const hasContent = entries.some((entry) => entry.kind === 'file' && entry.size > 0);
  return {
    image: { ...image, entries },
    leftOut: leftOut.map((path) => redactor().allKnownValues(redactor().text(path))),
    outwardLinks,
    lacksAllFiles: leftOut.length > 0 && !hasContent,
  };
}

/**
 * Modes are kept as far as results allow: their owner can read and remove all of them, and no file
 * runs with another user's rights. The start script restores the exact owners and modes.
 */
export function writeKeptFiles({ image }: KeptFiles, folder: string): void {
  restoreImage(image, folder);
  const owner = ownerOfResults();
  // Content first: once another user owns a folder, its names may lead anywhere.
  const root = { ...image.root, kind: 'folder', path: '' } as const;
  for (const { kind, path, mode } of [root, ...image.entries].toReversed()) {
    if (kind !== 'link')
      chmodSync(join(folder, path), (mode & 0o777) | (kind === 'folder' ? 0o700 : 0o400));
    if (owner) lchownSync(join(folder, path), owner.uid, owner.gid);
  }
}

/** In CI, root runs dsp, and then the project's user packs the results, private files included. */
function ownerOfResults(): { uid: number; gid: number } | undefined {
  if (process.getuid?.() !== 0) return undefined;
  const [uid, gid] = [process.env['SUDO_UID'], process.env['SUDO_GID']].map(Number);
  return Number.isInteger(uid) && Number.isInteger(gid) ? { uid: uid!, gid: gid! } : statSync('.');
}

/** Bounds the size of a string. A secret may cross from one window into the next. */
const windowBytes = 2 ** 20;
const overlapBytes = 2 ** 14;

function hasSecret(image: DiskImage, entry: ImageEntry): boolean {
  const holds = (bytes: Buffer): boolean => holdsSecret(bytes, redactor());
  if (holds(Buffer.from(entry.path))) return true;
  if (entry.kind !== 'file') return entry.kind === 'link' && holds(Buffer.from(entry.target));
  for (const bytes of dataOf(image, entry))
    for (let start = 0; start < bytes.length; start += windowBytes)
      if (holds(bytes.subarray(start, start + windowBytes + overlapBytes))) return true;
  return false;
}

/** Only a leading `..` is safe to count: in `current/..`, `current` may be a link itself. */
function mayLeadOutside({ path, target }: ImageLink): boolean {
  const names = target.split('/').filter((name) => name !== '.' && name !== '');
  const ascents = names.lastIndexOf('..') + 1;
  const depth = path.split('/').length - 1;
  return (
    isAbsolute(target) || ascents > depth || names.slice(0, ascents).some((name) => name !== '..')
  );
}
