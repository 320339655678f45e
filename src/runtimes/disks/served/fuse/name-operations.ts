/**
 * FUSE operations that look up, create, rename and remove names. The kernel has already checked
 * permissions and types.
 *
 * `request.inode` is the parent folder. A body starts with the operation's struct from
 * `linux/fuse.h`, and the names follow it, so the offset passed to `stringsAt` is that struct's
 * size. `disk.allocate()` throws if the disk is full, and `volume.lookedUp` counts the reference
 * that a reply gives to the kernel.
 */
import { constants } from 'node:fs';
import type { FolderInode, Inode } from '../../model/inodes.ts';
import { entryReply } from './attributes.ts';
import type { Operation, Operations, FuseContext } from './handler.ts';
import { type FuseRequest, OperationError, stringsAt, uint64 } from './protocol.ts';

const { S_IFMT, S_IFIFO, S_IFREG, S_IFSOCK, S_IFLNK } = constants;
const setGroupId = 0o2000;
/** The flags of `renameat2`. */
const exchange = 2;
const noReplace = 1;
/** ext4 keeps the target of a symbolic link in the inode if it is no longer than this. */
const inlineBytesMax = 59;

export const nameOperations = {
  lookup({ volume, syncWatch }, { inode, body }) {
    const { tree } = volume.disk;
    const folder = volume.folder(inode);
    const name = stringsAt(body, 0)[0]!;
    // The root folder also has the hidden marker files with which `SyncWatch` detects `syncfs`.
    const marker = folder === tree.root ? syncWatch.named(name) : undefined;
    const child = marker ?? tree.child(folder, name);
    if (child !== undefined) volume.lookedUp(child);
    return entryReply(child);
  },

  mknod(served, request) {
    const mode = request.body.readUInt32LE(0);
    if (![S_IFREG, S_IFIFO, S_IFSOCK].includes(mode & S_IFMT)) throw new OperationError('EPERM');
    const created = served.volume.disk.tree.newFile(served.nowMs(), mode);
    return add(served, request, stringsAt(request.body, 16)[0]!, created);
  },

  /** `O_TMPFILE`: creates and opens a file that has no name until a `link`. */
  tmpfile({ volume, nowMs }, request) {
    const created = volume.disk.tree.newFile(nowMs(), request.body.readUInt32LE(4));
    setOwner(created, volume.folder(request.inode), request);
    volume.transaction.change(created, 'layout');
    volume.lookedUp(created);
    volume.addUnnamed(created);
    // An empty `struct fuse_open_out` follows the entry.
    return Buffer.concat([entryReply(created), Buffer.alloc(16)]);
  },

  /** Unlike an empty file, a folder needs a block. */
  mkdir(served, request) {
    served.volume.disk.allocate();
    const parent = served.volume.folder(request.inode);
    const mode = request.body.readUInt32LE(0) | (parent.attributes.mode & setGroupId);
    const created = served.volume.disk.tree.newFolder(served.nowMs(), mode);
    return add(served, request, stringsAt(request.body, 8)[0]!, created);
  },

  symlink(served, request) {
    const [name, target] = stringsAt(request.body, 0);
    if (Buffer.byteLength(target!) > inlineBytesMax) served.volume.disk.allocate();
    const created = served.volume.disk.tree.newFile(served.nowMs(), S_IFLNK | 0o777);
    created.content().append(Buffer.from(target!));
    created.content().sync();
    return add(served, request, name!, created);
  },

  readlink: ({ volume }, { inode }) => volume.file(inode).content().content(),

  link({ volume, nowMs }, { inode, body }) {
    const linked = volume.inode(uint64(body, 0));
    volume.change(nowMs(), {
      folder: volume.folder(inode),
      name: stringsAt(body, 8)[0]!,
      inode: linked,
    });
    volume.lookedUp(linked);
    return entryReply(linked);
  },

  unlink: remove,
  rmdir: remove,

  rename: (served, request) =>
    rename(served, request.inode, request.body, { namesAt: 8, flags: 0 }),
  rename2: (served, request) =>
    rename(served, request.inode, request.body, {
      namesAt: 16,
      flags: request.body.readUInt32LE(8),
    }),
} satisfies Operations;

/** Gives a new inode its owner and its name. */
function add(
  { volume, nowMs }: FuseContext,
  request: FuseRequest,
  name: string,
  created: Inode,
): Buffer {
  const folder = volume.folder(request.inode);
  setOwner(created, folder, request);
  volume.change(nowMs(), { folder, name, inode: created });
  volume.transaction.change(created, 'layout');
  volume.lookedUp(created);
  return entryReply(created);
}

function setOwner(created: Inode, { attributes }: FolderInode, { uid, gid }: FuseRequest): void {
  created.attributes.uid = uid;
  created.attributes.gid = (attributes.mode & setGroupId) === 0 ? gid : attributes.gid;
}

function remove(
  { volume, nowMs }: FuseContext,
  { inode, body }: Parameters<Operation>[1],
): undefined {
  const folder = volume.folder(inode);
  const name = stringsAt(body, 0)[0]!;
  refuseNonEmptyFolder(folder.entries.get(name));
  volume.change(nowMs(), { folder, name, inode: undefined });
}

function rename(
  { volume, nowMs }: FuseContext,
  inode: number,
  body: Buffer,
  { namesAt, flags }: { readonly namesAt: number; readonly flags: number },
): undefined {
  if ((flags & ~(exchange | noReplace)) !== 0) throw new OperationError('EINVAL');
  const [from, to] = stringsAt(body, namesAt);
  const source = { folder: volume.folder(inode), name: from! };
  const target = { folder: volume.folder(uint64(body, 0)), name: to! };
  const moved = source.folder.entries.get(source.name);
  const replaced = target.folder.entries.get(target.name);
  if (flags !== exchange) refuseNonEmptyFolder(replaced);
  volume.change(
    nowMs(),
    { ...source, inode: flags === exchange ? replaced : undefined },
    { ...target, inode: moved },
  );
  // A file that was synced before its rename is known to be complete, so faults may damage all of
  // it.
  if (moved?.kind === 'file') moved.content().renamed();
}

function refuseNonEmptyFolder(inode: Inode | undefined): void {
  if (inode?.kind === 'folder' && hasNames(inode)) throw new OperationError('ENOTEMPTY');
}

const hasNames = ({ entries }: FolderInode): boolean => entries.size > 0;
