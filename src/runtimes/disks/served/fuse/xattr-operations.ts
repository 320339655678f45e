/**
 * FUSE operations on extended attributes. The kernel has already checked permissions and lengths.
 * All bodies but that of `removexattr` start with a size, and have their name at offset 8.
 */
import { isSupportedXattr, setXattr, xattrNamesOf, xattrOf } from '../extended-attributes.ts';
import type { Operations } from './handler.ts';
import { OperationError } from './protocol.ts';

/** The flags of `setxattr`. */
const onlyCreate = 1;
const onlyReplace = 2;
/** About this much of a name and its value fits into an inode of ext4. More needs a block. */
const inlineBytesMax = 72;

export const xattrOperations = {
  getxattr({ volume }, { inode, body }) {
    const value = xattrOf(volume.inode(inode), nameAt(body, 8));
    if (value === undefined) throw new OperationError('ENODATA');
    return sizedReply(body, value);
  },

  listxattr({ volume }, { inode, uid, body }) {
    const names = xattrNamesOf(volume.inode(inode))
      .filter((name) => uid === 0 || !name.startsWith('trusted.'))
      .map((name) => `${name}\0`);
    return sizedReply(body, Buffer.from(names.join(''), 'latin1'));
  },

  setxattr({ volume, nowMs }, { inode: number, body }) {
    const inode = volume.inode(number);
    const name = nameAt(body, 8);
    const value = body.subarray(8 + name.length + 1);
    const flags = body.readUInt32LE(4);
    const old = xattrOf(inode, name);
    if (old !== undefined && (flags & onlyCreate) !== 0) throw new OperationError('EEXIST');
    if (old === undefined && (flags & onlyReplace) !== 0) throw new OperationError('ENODATA');
    if (name.length + value.length > inlineBytesMax && value.length > (old?.length ?? -1))
      volume.disk.allocate();
    inode.attributes.changedMs = nowMs();
    setXattr(volume, inode, name, value);
  },

  removexattr({ volume, nowMs }, { inode: number, body }) {
    const inode = volume.inode(number);
    const name = nameAt(body, 0);
    if (xattrOf(inode, name) === undefined) throw new OperationError('ENODATA');
    inode.attributes.changedMs = nowMs();
    setXattr(volume, inode, name);
  },
} satisfies Operations;

/** A name may have any bytes, which latin1 preserves. */
function nameAt(body: Buffer, offset: number): string {
  const name = body.toString('latin1', offset, body.indexOf(0, offset));
  if (!isSupportedXattr(name)) throw new OperationError('EOPNOTSUPP');
  return name;
}

/** A request with the size 0 asks only for the length, as a `struct fuse_getxattr_out`. */
function sizedReply(body: Buffer, bytes: Uint8Array): Uint8Array {
  const size = body.readUInt32LE(0);
  if (size > 0 && size < bytes.length) throw new OperationError('ERANGE');
  if (size > 0) return bytes;
  const reply = Buffer.alloc(8);
  reply.writeUInt32LE(bytes.length);
  return reply;
}
