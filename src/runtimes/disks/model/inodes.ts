/** The files and folders of a `FileTree`, apart from their names. */
import type { FileBytes } from './file-bytes.ts';
import { SimulatedFile } from './file.ts';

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

interface Numbered {
  /** Unique on its disk. */
  readonly number: number;
  readonly attributes: Attributes;
  /** How many names it has. */
  links: number;
  /** It is on a volume of several hosts, which the power failure of one does not affect. */
  isShared?: true;
  /** Where it is on the real host, without symbolic links; undefined if a program made it. */
  readonly real: string | undefined;
}

export interface FolderInode extends Numbered {
  readonly kind: 'folder';
  /**
   * By name. Undefined is a name that does not exist; those that are not in here are looked up in
   * `real`.
   */
  readonly entries: Map<string, Inode | undefined>;
}

export interface FileInode extends Numbered {
  readonly kind: 'file';
  readonly size: number;
  /** A real file is read when this is called first. */
  readonly content: () => SimulatedFile;
  /** False for a real file that was never opened. */
  readonly isLoaded: boolean;
}

export type Inode = FileInode | FolderInode;

export function newFile(number: number, attributes: Attributes, bytes?: FileBytes): FileInode {
  const file = new SimulatedFile(bytes);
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
