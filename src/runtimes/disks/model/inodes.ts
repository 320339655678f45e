/** The inodes of a `FileTree`: its files and folders, independent of their names. */
import type { SimulatedFile } from './file.ts';

/** What `stat` reports, besides the size. */
export interface Attributes {
  mode: number;
  accessedMs: number;
  modifiedMs: number;
  changedMs: number;
  readonly bornMs: number;
  uid: number;
  gid: number;
}

interface InodeBase {
  /** Unique on its disk. */
  readonly number: number;
  readonly attributes: Attributes;
  /** The number of hard links. */
  links: number;
  /** On a served disk: a hidden folder with a file for each extended attribute. */
  xattrs?: FolderInode;
  /** Set on a volume shared by several hosts, which one host's power failure does not affect. */
  isShared?: true;
  /** The resolved path on the real host. Undefined if a simulated program created the inode. */
  readonly real: string | undefined;
}

export interface FolderInode extends InodeBase {
  readonly kind: 'folder';
  /**
   * The children by name. An `undefined` value means that the name does not exist. Names missing
   * from the map are looked up in `real`.
   */
  readonly entries: Map<string, Inode | undefined>;
}

export interface FileInode extends InodeBase {
  readonly kind: 'file';
  readonly size: number;
  /** A real file is loaded on the first call. */
  readonly content: () => SimulatedFile;
  /** False for a real file that was never opened. */
  readonly isLoaded: boolean;
}

export type Inode = FileInode | FolderInode;

export function newFile(number: number, attributes: Attributes, file: SimulatedFile): FileInode {
  return {
    kind: 'file',
    number,
    attributes,
    links: 0,
    real: undefined,
    content: () => file,
    isLoaded: true,
    get size() {
      return file.size;
    },
  };
}

export const newFolder = (number: number, attributes: Attributes, real?: string): FolderInode => ({
  kind: 'folder',
  number,
  attributes,
  links: 0,
  entries: new Map(),
  real,
});
