/** Names FUSE requests as a call and a file pattern (`DiskCall`). */
import type { DiskCall, DiskCallName } from '../../../core/faults/crash-point.ts';
import { matchesFilePattern } from '../../../core/faults/file-pattern.ts';
import type { Inode } from '../model/inodes.ts';
import { InodePaths } from './calls/inode-paths.ts';
import { decodeChanges } from './fuse/attributes.ts';
import {
  type FuseRequest,
  isMappedWrite,
  type OperationName,
  stringsAt,
  uint64,
} from './fuse/protocol.ts';
import type { Volume } from './volume.ts';

/** A call that a node makes, with the real path of its file. */
export interface MadeCall extends DiskCall {
  readonly path?: string;
}

const changes: Partial<Record<OperationName, DiskCallName>> = {
  write: 'write',
  fsync: 'sync',
  fsyncdir: 'sync',
  unlink: 'unlink',
  rmdir: 'unlink',
  rename: 'rename',
  rename2: 'rename',
  mknod: 'create',
  mkdir: 'create',
  link: 'create',
  symlink: 'create',
  tmpfile: 'create',
  setxattr: 'write',
  removexattr: 'write',
  // Both set the length of a file.
  setattr: 'truncate',
  fallocate: 'truncate',
};

const reads: Partial<Record<OperationName, DiskCallName>> = {
  open: 'open',
  opendir: 'open',
  getattr: 'stat',
  read: 'read',
  readdir: 'read',
};

/** For a request to a folder: the offset of the name in its body. */
const nameOffsets: Partial<Record<OperationName, number>> = {
  lookup: 0,
  unlink: 0,
  rmdir: 0,
  symlink: 0,
  rename: 8,
  mkdir: 8,
  link: 8,
  rename2: 16,
  mknod: 16,
};

/**
 * Whether a program waits for this request to change the disk. Write-backs of mapped pages do not
 * count: the kernel makes them when it likes, and a process cannot exit while one is held.
 */
export function isChange(request: FuseRequest): boolean {
  const { operation } = request;
  return operation !== undefined && operation in changes && !isMappedWrite(request);
}

export const isCallAt = ({ call, files, path }: MadeCall, point: DiskCall): boolean =>
  call === point.call &&
  (files === point.files || (path !== undefined && matchesFilePattern(path, point.files)));

export class DiskCallNames {
  readonly paths: InodePaths;
  readonly #volume: Volume;

  constructor(volume: Volume) {
    this.#volume = volume;
    this.paths = new InodePaths(volume.disk.tree.root);
  }

  /** Undefined for other requests, and for a file that has no name. */
  callOf(request: FuseRequest): MadeCall | undefined {
    const { operation, body } = request;
    const call = operation && (changes[operation] ?? reads[operation]);
    if (operation === undefined || call === undefined || isMappedWrite(request)) return undefined;
    if (operation === 'setattr' && decodeChanges(body, 0).size === undefined) return undefined;
    const inode = this.#volume.find(request.inode);
    const offset = nameOffsets[operation];
    const slash = operation === 'mkdir' || operation === 'rmdir' ? '/' : '';
    const name = offset === undefined ? '' : `${stringsAt(body, offset)[0]!}${slash}`;
    const named = inode && this.paths.of(inode, name);
    return named && { call, ...named };
  }

  /** Must see each request that was carried out. Returns the inode that now has its name. */
  learn({ operation, inode, body }: FuseRequest): Inode | undefined {
    const offset = operation && nameOffsets[operation];
    if (offset === undefined) return undefined;
    const [name, newName] = stringsAt(body, offset);
    if (operation === 'rename' || operation === 'rename2')
      this.paths.learn(this.#volume.folder(uint64(body, 0)), newName!);
    return this.paths.learn(this.#volume.folder(inode), name!);
  }
}
