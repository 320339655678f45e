/** Lists the kinds of files on a served disk, and damages one file of a kind. */
import { constants } from 'node:fs';
import type { FileKind, KindDamage } from '../../../../core/faults/disk-damage.ts';
import { filePatternOf, matchesFilePattern } from '../../../../core/faults/file-pattern.ts';
import type { Random } from '../../../../core/random.ts';
import { printTruncation } from '../../../../core/faults/damage-text.ts';
import type { FileInode, FolderInode } from '../../model/inodes.ts';
import { resizeFile } from '../file-changes.ts';
import type { Volume } from '../volume.ts';
import { FileData } from './file-data.ts';

interface NamedFile {
  readonly path: string;
  readonly folder: FolderInode;
  readonly name: string;
  readonly inode: FileInode;
}

/** The kinds that have any data. */
export function fileKindsOn(volume: Volume): FileKind[] {
  const kinds = new Map<string, FileKind>();
  for (const { path, inode } of regularFilesIn(volume.disk.tree.root)) {
    const data = new FileData(inode.content());
    if (data.dataBytes === 0) continue;
    const pattern = filePatternOf(path);
    const { dataBytes = 0, hasSettledData = false } = kinds.get(pattern) ?? {};
    kinds.set(pattern, {
      pattern,
      dataBytes: dataBytes + data.dataBytes,
      hasSettledData: hasSettledData || data.hasSettledData,
    });
  }
  return [...kinds.values()];
}

/** Returns a description of the damage, or undefined if no file has data that may be damaged. */
export function damageKind(volume: Volume, damage: KindDamage, random: Random): string | undefined {
  const files = random.shuffle(
    regularFilesIn(volume.disk.tree.root).filter(({ path }) =>
      matchesFilePattern(path, damage.pattern),
    ),
  );
  if (damage.prefersNewest)
    files.sort((a, b) => b.inode.attributes.modifiedMs - a.inode.attributes.modifiedMs);
  const inKey = damage.keys.length > 0 ? flipInKey(files, damage) : undefined;
  if (inKey !== undefined) return inKey;
  for (const { path, folder, name, inode } of files) {
    const position = new FileData(inode.content()).drawByte(random, damage.needsSettledData);
    if (position === undefined) continue;
    if (damage.name === 'flipped-bit') {
      inode.content().flipBit(position * 8 + random.integer(0, 7));
      return `a flipped bit at byte ${position} of ${path}`;
    }
    const removes = damage.name === 'removed-file';
    if (removes) volume.change(folder.attributes.modifiedMs, { folder, name, inode: undefined });
    else resizeFile(volume, inode, position);
    volume.settle();
    return removes ? `${path} removed` : printTruncation(path, position);
  }
  return undefined;
}

/**
 * Most bytes of a store are overwritten values, whose damage no client can see. The lowest bit
 * turns a digit into another, so that only a checksum reveals the damage.
 */
function flipInKey(
  files: readonly NamedFile[],
  { keys, needsSettledData }: KindDamage,
): string | undefined {
  for (const { path, inode } of files) {
    const data = new FileData(inode.content());
    for (const key of keys) {
      const ends = data.endsOf(key, needsSettledData);
      if (ends.length === 0) continue;
      for (const end of ends) inode.content().flipBit(end * 8);
      const where = ends.length === 1 ? `at byte ${ends[0]} of` : `in its ${ends.length} copies in`;
      return `a flipped bit in key ${key} ${where} ${path}`;
    }
  }
  return undefined;
}

function regularFilesIn(folder: FolderInode, prefix = ''): NamedFile[] {
  return [...folder.entries].flatMap(([name, inode]) => {
    const path = prefix + name;
    if (inode === undefined) return [];
    if (inode.kind === 'folder') return regularFilesIn(inode, `${path}/`);
    const isRegular = (inode.attributes.mode & constants.S_IFMT) === constants.S_IFREG;
    return isRegular ? [{ path, folder, name, inode }] : [];
  });
}
