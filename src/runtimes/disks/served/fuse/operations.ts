/** What the operations of the file system have in common, and the table of all of them. */
import { fileOperations } from './file-operations.ts';
import { folderOperations } from './folder-operations.ts';
import type { Operations } from './handler.ts';
import { nameOperations } from './name-operations.ts';
import { type OperationName, uint64 } from './protocol.ts';

const controlOperations = {
  init: (_, { body }) => initReply(body),
  forget: ({ volume }, { inode, body }) => volume.forget(inode, uint64(body, 0)),
  batchForget({ volume }, { body }) {
    for (let i = 0; i < body.readUInt32LE(0); i++)
      volume.forget(uint64(body, 8 + 16 * i), uint64(body, 16 + 16 * i));
  },
  interrupt: ({ cancel }, { body }) => cancel(body.readBigUInt64LE(0)),
} satisfies Operations;

export const allOperations: Operations = {
  ...controlOperations,
  ...fileOperations,
  ...folderOperations,
  ...nameOperations,
};

/** The kernel expects no reply to these. */
export const withoutReply: ReadonlySet<OperationName> = new Set([
  'forget',
  'batchForget',
  'interrupt',
]);

/** The version of the protocol that is spoken here, and that a kernel of 2019 or later knows. */
const major = 7;
const minor = 31;
export const writeBytesMax = 1 << 20;
const pageBytes = 4096;

const wanted = {
  asyncRead: 1 << 0,
  bigWrites: 1 << 5,
  parallelFolderOperations: 1 << 18,
  abortError: 1 << 21,
  maxPages: 1 << 22,
  cacheSymlinks: 1 << 23,
} as const;

/**
 * `struct fuse_init_out`. Without the flag for a write-back cache, the kernel sends each write at
 * once. Locks are not wanted either: the kernel then keeps them itself.
 */
function initReply(body: Buffer): Buffer {
  const reply = Buffer.alloc(64);
  const offered = body.readUInt32LE(12);
  reply.writeUInt32LE(major, 0);
  reply.writeUInt32LE(minor, 4);
  reply.writeUInt32LE(body.readUInt32LE(8), 8);
  reply.writeUInt32LE(offered & Object.values(wanted).reduce((all, flag) => all | flag, 0), 12);
  reply.writeUInt16LE(64, 16);
  reply.writeUInt16LE(48, 18);
  reply.writeUInt32LE(writeBytesMax, 20);
  reply.writeUInt32LE(1, 24);
  reply.writeUInt16LE(writeBytesMax / pageBytes, 28);
  return reply;
}
