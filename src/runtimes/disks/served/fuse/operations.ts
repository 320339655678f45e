/** The table of all FUSE operations, and the handlers of the protocol's control requests. */
import { fileOperations } from './file-operations.ts';
import { folderOperations } from './folder-operations.ts';
import type { Operations } from './handler.ts';
import { nameOperations } from './name-operations.ts';
import { type OperationName, uint64 } from './protocol.ts';
import { xattrOperations } from './xattr-operations.ts';

const controlOperations = {
  init: (_, { body }) => initReply(body),
  forget: ({ volume }, { inode, body }) => volume.forget(inode, uint64(body, 0)),
  batchForget({ volume }, { body }) {
    // The body has a count, and from offset 8 pairs of an inode number and a number of lookups.
    for (let i = 0; i < body.readUInt32LE(0); i++)
      volume.forget(uint64(body, 8 + 16 * i), uint64(body, 16 + 16 * i));
  },
  interrupt: ({ onSignal }, { body }) => onSignal(body.readBigUInt64LE(0)),
} satisfies Operations;

export const allOperations: Operations = {
  ...controlOperations,
  ...fileOperations,
  ...folderOperations,
  ...nameOperations,
  ...xattrOperations,
};

/** The kernel expects no reply to these. */
export const withoutReply: ReadonlySet<OperationName> = new Set([
  'forget',
  'batchForget',
  'interrupt',
]);

/** The implemented protocol version, which kernels since 2019 support. */
const major = 7;
const minor = 31;
export const writeBytesMax = 1 << 20;
const pageBytes = 4096;

const wantedFlags = {
  asyncRead: 1 << 0,
  bigWrites: 1 << 5,
  parallelFolderOperations: 1 << 18,
  abortError: 1 << 21,
  maxPages: 1 << 22,
  cacheSymlinks: 1 << 23,
  // `FUSE_HANDLE_KILLPRIV_V2`: the disk clears set-id bits itself. Otherwise the kernel asks for
  // the attribute `security.capability` before every write.
  clearsSetIds: 1 << 28,
} as const;

/**
 * `struct fuse_init_out`. The write-back cache is not requested, so the kernel sends each write at
 * once. Locking is not requested either, so the kernel handles locks itself.
 */
function initReply(body: Buffer): Buffer {
  const reply = Buffer.alloc(64);
  const offered = body.readUInt32LE(12);
  reply.writeUInt32LE(major, 0);
  reply.writeUInt32LE(minor, 4);
  // max_readahead stays as the kernel proposed it. The flags are those that both sides support.
  reply.writeUInt32LE(body.readUInt32LE(8), 8);
  reply.writeUInt32LE(
    offered & Object.values(wantedFlags).reduce((all, flag) => all | flag, 0),
    12,
  );
  reply.writeUInt16LE(64, 16); // max_background
  reply.writeUInt16LE(48, 18); // congestion_threshold
  reply.writeUInt32LE(writeBytesMax, 20); // max_write
  reply.writeUInt32LE(1, 24); // time_gran
  reply.writeUInt16LE(writeBytesMax / pageBytes, 28); // max_pages
  return reply;
}
