/** Encodes file attributes for FUSE replies, and decodes them from `setattr` requests. */
import type { Attributes, Inode } from '../../model/inodes.ts';
import { blockBytes } from '../file-space.ts';
import { uint64, writeUint64 } from './protocol.ts';

/** Only this mount changes the files, so the kernel may cache everything. */
const validSeconds = 1_000_000;
const attributesBytes = 88;

/**
 * Writes a `struct fuse_attr`. Its fields by offset: ino 0, size 8, blocks (of 512 bytes) 16, the
 * seconds of the three times from 24, their nanoseconds from 48, mode 60, nlink 64, uid 68, gid 72,
 * and blksize 80.
 */
function writeAttributes(reply: Buffer, offset: number, inode: Inode): void {
  const { attributes } = inode;
  const size = inode.kind === 'file' ? inode.size : blockBytes;
  writeUint64(reply, inode.number, offset);
  writeUint64(reply, size, offset + 8);
  writeUint64(reply, Math.ceil(size / blockBytes) * (blockBytes / 512), offset + 16);
  const times = [attributes.accessedMs, attributes.modifiedMs, attributes.changedMs];
  for (const [i, ms] of times.entries()) {
    const seconds = Math.floor(ms / 1000);
    reply.writeBigInt64LE(BigInt(seconds), offset + 24 + 8 * i);
    reply.writeUInt32LE(
      Math.min(999_999_999, Math.round((ms - seconds * 1000) * 1e6)),
      offset + 48 + 4 * i,
    );
  }
  reply.writeUInt32LE(attributes.mode, offset + 60);
  // For a folder, 1 means that its subfolders are not counted.
  reply.writeUInt32LE(inode.kind === 'file' ? inode.links : 1, offset + 64);
  reply.writeUInt32LE(attributes.uid, offset + 68);
  reply.writeUInt32LE(attributes.gid, offset + 72);
  reply.writeUInt32LE(blockBytes, offset + 80);
}

/** `struct fuse_attr_out`: how long the reply may be cached, and at offset 16 the attributes. */
export function attributesReply(inode: Inode): Buffer {
  const reply = Buffer.alloc(16 + attributesBytes);
  writeUint64(reply, validSeconds, 0);
  writeAttributes(reply, 16, inode);
  return reply;
}

/**
 * `struct fuse_entry_out`: the inode number at offset 0, how long the name and the attributes may
 * be cached at 16 and 24, and the attributes at 40. Without an inode it is a negative entry: the
 * name does not exist.
 */
export function entryReply(inode: Inode | undefined): Buffer {
  const reply = Buffer.alloc(40 + attributesBytes);
  writeUint64(reply, validSeconds, 16);
  if (inode === undefined) return reply;
  writeUint64(reply, inode.number, 0);
  writeUint64(reply, validSeconds, 24);
  writeAttributes(reply, 40, inode);
  return reply;
}

/** Changes one of those two replies, so that the next `stat` reaches the disk. */
export function expireAttributes(reply: Buffer, kind: 'attributes' | 'entry'): void {
  writeUint64(reply, 0, kind === 'entry' ? 24 : 0);
}

/** The FATTR_* bits, which say what a `setattr` request changes. */
const sets = { mode: 1, uid: 2, gid: 4, size: 8, accessed: 16, modified: 32 } as const;
const setsNow = { accessed: 128, modified: 256 } as const;

/** The changes in a `struct fuse_setattr_in`: attributes, and perhaps a new size. */
export function decodeChanges(
  body: Buffer,
  nowMs: number,
): { readonly attributes: Partial<Attributes>; readonly size: number | undefined } {
  const changedFields = body.readUInt32LE(0);
  const has = (bit: number): boolean => (changedFields & bit) !== 0;
  const time = (secondsOffset: number, nanosecondsOffset: number): number =>
    Number(body.readBigInt64LE(secondsOffset)) * 1000 + body.readUInt32LE(nanosecondsOffset) / 1e6;
  return {
    size: has(sets.size) ? uint64(body, 16) : undefined,
    attributes: {
      ...(has(sets.accessed) && { accessedMs: time(32, 56) }),
      ...(has(sets.modified) && { modifiedMs: time(40, 60) }),
      ...(has(setsNow.accessed) && { accessedMs: nowMs }),
      ...(has(setsNow.modified) && { modifiedMs: nowMs }),
      ...(has(sets.mode) && { mode: body.readUInt32LE(68) }),
      ...(has(sets.uid) && { uid: body.readUInt32LE(76) }),
      ...(has(sets.gid) && { gid: body.readUInt32LE(80) }),
      changedMs: nowMs,
    },
  };
}
