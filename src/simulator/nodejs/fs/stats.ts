/** `fs.Stats` and `fs.Dirent` of simulated files. */
import fs from 'node:fs';
import type { Inode } from '../../../runtimes/disks/model/inodes.ts';

const blockBytes = 4096;

export function statsOf(inode: Inode, isBigInt = false): object {
  const { accessedMs, modifiedMs, changedMs, bornMs, mode } = inode.attributes;
  const size = inode.kind === 'file' ? inode.size : blockBytes;
  const times = {
    atimeMs: accessedMs,
    mtimeMs: modifiedMs,
    ctimeMs: changedMs,
    birthtimeMs: bornMs,
  };
  const numbers = {
    dev: 1,
    mode,
    nlink: 1,
    uid: 0,
    gid: 0,
    rdev: 0,
    blksize: blockBytes,
    ino: inode.number,
    size,
    // `blocks` counts units of 512 bytes, whatever the block size is.
    blocks: Math.ceil(size / blockBytes) * (blockBytes / 512),
    ...times,
  };
  if (!isBigInt) return Object.assign(Object.create(fs.Stats.prototype) as object, numbers);
  const nanoseconds = Object.entries(times).map(([name, ms]) => [
    name.replace('Ms', 'Ns'),
    BigInt(Math.round(ms * 1000)) * 1000n,
  ]);
  const bigInts = Object.entries(numbers).map(([name, value]) => [name, BigInt(Math.floor(value))]);
  return Object.assign(
    Object.create(bigIntStats) as object,
    Object.fromEntries([...bigInts, ...nanoseconds]),
  );
}

/** The prototype of `BigIntStats`, which Node.js does not export. */
const bigIntStats = Object.getPrototypeOf(fs.statSync('/', { bigint: true })) as object;

/** Creates an `fs.Dirent` through its undocumented constructor. */
export function direntOf(name: string, folder: string, { kind }: Inode): fs.Dirent {
  const { UV_DIRENT_DIR, UV_DIRENT_FILE } = fs.constants as unknown as Record<string, number>;
  const type = kind === 'folder' ? UV_DIRENT_DIR : UV_DIRENT_FILE;
  return Reflect.construct(fs.Dirent, [name, type, folder]) as fs.Dirent;
}
