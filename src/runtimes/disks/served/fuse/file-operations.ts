/** Operations on the content and attributes of files, and on the file system as a whole. */
import { constants, statfsSync } from 'node:fs';
import type { Inode } from '../../model/inodes.ts';
import { attributesReply, decodeChanges } from './attributes.ts';
import type { Operations, Served } from './operations.ts';
import { OperationError, uint64, writeUint64 } from './protocol.ts';

/** What `fallocate` is asked for, besides reserving space. */
const keepSize = 1;
const punchHole = 2;
const zeroRange = 16;

const typeBits = constants.S_IFMT;

export const fileOperations = {
  getattr: ({ volume }, { inode }) => attributesReply(volume.inode(inode)),

  setattr(served, { inode: number, body }) {
    const { volume, nowMs } = served;
    const inode = volume.inode(number);
    const { attributes, size } = decodeChanges(body, nowMs());
    if (size !== undefined && inode.kind === 'file') {
      volume.disk.resize(inode.content(), size);
      touch(served, inode);
    }
    const { mode = inode.attributes.mode } = attributes;
    Object.assign(inode.attributes, attributes, {
      mode: (inode.attributes.mode & typeBits) | (mode & ~typeBits),
    });
    return attributesReply(inode);
  },

  read: ({ volume }, { inode, body }) =>
    volume.file(inode).content().slice(uint64(body, 8), body.readUInt32LE(16)),

  write(served, { inode: number, body }) {
    const { volume } = served;
    const inode = volume.file(number);
    const size = body.readUInt32LE(16);
    volume.disk.write(inode.content(), uint64(body, 8), body.subarray(40, 40 + size));
    touch(served, inode);
    const reply = Buffer.alloc(8);
    reply.writeUInt32LE(size, 0);
    return reply;
  },

  fallocate(served, { inode: number, body }) {
    const { volume } = served;
    const inode = volume.file(number);
    const content = inode.content();
    const [start, end] = [uint64(body, 8), uint64(body, 8) + uint64(body, 16)];
    const mode = body.readUInt32LE(24);
    if ((mode & ~(keepSize | punchHole | zeroRange)) !== 0) throw new OperationError('EOPNOTSUPP');
    if ((mode & punchHole) === 0) volume.disk.allocate();
    if ((mode & (punchHole | zeroRange)) !== 0 && start < content.size)
      volume.disk.write(content, start, Buffer.alloc(Math.min(end, content.size) - start));
    if ((mode & keepSize) === 0 && end > content.size) volume.disk.resize(content, end);
    touch(served, inode);
  },

  /**
   * Also makes all earlier changes of names durable: ext4 and XFS write them to the same journal,
   * in order.
   */
  fsync: ({ volume, afterSync }, { id, inode }) =>
    afterSync(id, () => {
      volume.disk.sync(volume.file(inode).content());
      volume.disk.tree.syncNames();
      volume.removeUnneeded();
    }),

  fsyncdir: ({ volume, afterSync }, { id, inode }) =>
    afterSync(id, () => {
      volume.disk.syncNames(volume.folder(inode));
      volume.disk.tree.syncNames();
      volume.removeUnneeded();
    }),

  statfs({ volume }) {
    const { bsize, blocks, bfree, bavail, files, ffree } = statfsSync(volume.store.folder);
    const free = volume.disk.isFull ? [0, 0] : [bfree, bavail];
    const reply = Buffer.alloc(80);
    for (const [i, value] of [blocks, ...free, files, ffree].entries())
      writeUint64(reply, value, 8 * i);
    reply.writeUInt32LE(bsize, 40);
    reply.writeUInt32LE(255, 44);
    reply.writeUInt32LE(bsize, 48);
    return reply;
  },
} satisfies Operations;

function touch({ nowMs }: Served, { attributes }: Inode): void {
  attributes.modifiedMs = nowMs();
  attributes.changedMs = attributes.modifiedMs;
}
