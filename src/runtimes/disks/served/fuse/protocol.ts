/**
 * The kernel's FUSE protocol: the layout of its requests and replies, in the byte order of this
 * host. `linux/fuse.h` and fuse(4) describe it.
 */
import { constants } from 'node:os';

export const operations = {
  lookup: 1,
  forget: 2,
  getattr: 3,
  setattr: 4,
  readlink: 5,
  symlink: 6,
  mknod: 8,
  mkdir: 9,
  unlink: 10,
  rmdir: 11,
  rename: 12,
  link: 13,
  open: 14,
  read: 15,
  write: 16,
  statfs: 17,
  fsync: 20,
  setxattr: 21,
  getxattr: 22,
  listxattr: 23,
  removexattr: 24,
  init: 26,
  opendir: 27,
  readdir: 28,
  releasedir: 29,
  fsyncdir: 30,
  interrupt: 36,
  batchForget: 42,
  fallocate: 43,
  rename2: 45,
  tmpfile: 51,
} as const;

export type OperationName = keyof typeof operations;

const namesByNumber = new Map<number, OperationName>(
  Object.entries(operations).map(([name, number]) => [number, name as OperationName]),
);

/** One request of the kernel. `body` is only valid until the next one is read. */
export interface FuseRequest {
  /** Undefined for operations that this file system does not implement. */
  readonly operation: OperationName | undefined;
  readonly id: bigint;
  /** The number of the inode that the request applies to. */
  readonly inode: number;
  readonly uid: number;
  readonly gid: number;
  /** The calling thread; 0 for the kernel's own requests. */
  readonly pid: number;
  readonly body: Buffer;
}

const requestHeaderBytes = 40;
const replyHeaderBytes = 16;

/** Decodes a `struct fuse_in_header`, whose first field is the length of the whole request. */
export function decodeRequest(bytes: Buffer): FuseRequest {
  return {
    operation: namesByNumber.get(bytes.readUInt32LE(4)),
    id: bytes.readBigUInt64LE(8),
    inode: uint64(bytes, 16),
    uid: bytes.readUInt32LE(24),
    gid: bytes.readUInt32LE(28),
    pid: bytes.readUInt32LE(32),
    body: bytes.subarray(requestHeaderBytes, bytes.readUInt32LE(0)),
  };
}

/** Whether the kernel writes pages that a program has changed in memory: `FUSE_WRITE_CACHE`. */
export const isMappedWrite = ({ operation, body }: FuseRequest): boolean =>
  operation === 'write' && (body.readUInt32LE(20) & 1) !== 0;

/** Node.js allocates native memory for each new buffer that a system call gets. */
const sharedReply = Buffer.allocUnsafeSlow(replyHeaderBytes + 128 * 1024);

/** `error` is a name such as `ENOENT`. The result is only valid until the next call. */
export function encodeReply(id: bigint, body: Uint8Array, error?: ErrorName): Buffer {
  const length = replyHeaderBytes + body.length;
  const reply =
    length <= sharedReply.length ? sharedReply.subarray(0, length) : Buffer.allocUnsafe(length);
  reply.writeUInt32LE(length, 0);
  reply.writeInt32LE(error === undefined ? 0 : -constants.errno[error], 4);
  reply.writeBigUInt64LE(id, 8);
  reply.set(body, replyHeaderBytes);
  return reply;
}

/**
 * `FUSE_NOTIFY_INVAL_INODE`: makes the kernel drop a file's attributes and these bytes from its
 * cache. A `start` of -1 means no bytes, and a `length` of 0 all from there.
 */
export function encodeInvalidation(inode: number, start: number, length: number): Buffer {
  const message = Buffer.alloc(replyHeaderBytes + 24);
  message.writeUInt32LE(message.length, 0);
  // A notification has the id 0, and its code where a reply has the error.
  message.writeInt32LE(2, 4);
  for (const [i, value] of [inode, start, length].entries())
    message.writeBigInt64LE(BigInt(value), replyHeaderBytes + 8 * i);
  return message;
}

export type ErrorName = keyof typeof constants.errno;

/** The failure of an operation, with the errno that the calling program gets. */
export class OperationError extends Error {
  readonly code: ErrorName;

  constructor(code: ErrorName) {
    super(code);
    this.code = code;
  }
}

/** Sizes, positions and inode numbers are far below 2 ** 53. */
export const uint64 = (bytes: Buffer, offset: number): number =>
  bytes.readUInt32LE(offset) + bytes.readUInt32LE(offset + 4) * 2 ** 32;

export const writeUint64 = (bytes: Buffer, value: number, offset: number): void =>
  void bytes.writeBigUInt64LE(BigInt(value), offset);

/** Returns the zero-terminated strings in a request body, starting at `offset`. */
export const stringsAt = (body: Buffer, offset: number): readonly string[] =>
  body.toString('utf8', offset).split('\0');
