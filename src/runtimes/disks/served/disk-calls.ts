/** Names the FUSE requests that change a disk, as a call and a file pattern (`DiskCall`). */
import { type DiskCall, type DiskCallName } from '../../../core/faults/crash-point.ts';
import { filePatternOf } from '../../../core/faults/file-pattern.ts';
import type { FileTree } from '../model/file-tree.ts';
import type { FolderInode } from '../model/inodes.ts';
import { type FuseRequest, isMappedWrite, type OperationName, stringsAt } from './fuse/protocol.ts';

interface CallLayout {
  readonly call: DiskCallName;
  /** For a request to a folder: the offset of the name in its body. */
  readonly nameAt?: number;
}

const layouts: Partial<Record<OperationName, CallLayout>> = {
  write: { call: 'write' },
  fsync: { call: 'sync' },
  fsyncdir: { call: 'sync' },
  unlink: { call: 'unlink', nameAt: 0 },
  rename: { call: 'rename', nameAt: 8 },
  rename2: { call: 'rename', nameAt: 16 },
};

/** These change the disk too, but are not crash points. */
const otherChanges: ReadonlySet<OperationName> = new Set<OperationName>([
  'setattr',
  'fallocate',
  'mknod',
  'mkdir',
  'rmdir',
  'link',
  'symlink',
]);

/**
 * Whether a program waits for this request to change the disk. Write-backs of mapped pages do not
 * count: the kernel makes them when it likes, and a process cannot exit while one is held.
 */
export function isChange(request: FuseRequest): boolean {
  const { operation } = request;
  if (operation === undefined || isMappedWrite(request)) return false;
  return layouts[operation] !== undefined || otherChanges.has(operation);
}

/** Has caches, so each mount needs a new one: a power failure changes names without a trace. */
export class DiskCallNames {
  readonly #tree: FileTree;
  /** The pattern of each inode, by its number. */
  #patterns = new Map<number, string>();
  /** The tree's number of name changes when `#patterns` was built. */
  #changes = -1;

  constructor(tree: FileTree) {
    this.#tree = tree;
  }

  /** Undefined for other requests, and for a file that has no name any more. */
  callOf({ operation, inode, body }: FuseRequest): DiskCall | undefined {
    const layout = operation && layouts[operation];
    if (layout === undefined) return undefined;
    const pattern = this.#patternOf(inode);
    if (pattern === undefined) return undefined;
    const { call, nameAt } = layout;
    const name = nameAt === undefined ? '' : filePatternOf(stringsAt(body, nameAt)[0]!);
    return { call, files: `${pattern}${name}` || '/' };
  }

  #patternOf(inode: number): string | undefined {
    if (this.#changes !== this.#tree.changes) {
      this.#changes = this.#tree.changes;
      this.#patterns = new Map();
      this.#addFolder(this.#tree.root, '');
    }
    return this.#patterns.get(inode);
  }

  #addFolder(folder: FolderInode, pattern: string): void {
    this.#patterns.set(folder.number, pattern);
    for (const [name, inode] of folder.entries) {
      const childPattern = `${pattern}${filePatternOf(name)}`;
      if (inode?.kind === 'folder') this.#addFolder(inode, `${childPattern}/`);
      else if (inode !== undefined) this.#patterns.set(inode.number, childPattern);
    }
  }
}
