/**
 * Finds the path of an inode in a time that depends only on its depth. The kernel looks up or
 * creates each name before it uses the inode, so no folder has to be searched.
 */
import { filePatternOf } from '../../../../core/faults/file-pattern.ts';
import type { FolderInode, Inode } from '../../model/inodes.ts';

/** Both are relative to the data folder, which is `/`. Those of a folder end with `/`. */
interface NamedPath {
  readonly path: string;
  readonly files: string;
}

interface Link {
  readonly folder: FolderInode;
  readonly name: string;
  readonly pattern: string;
}

/** Bounds the work for a file that every backup links to. */
const linksMax = 8;

export class InodePaths {
  readonly #root: FolderInode;
  /** The oldest first. Some may have been removed since. */
  readonly #links = new WeakMap<Inode, readonly Link[]>();

  constructor(root: FolderInode) {
    this.#root = root;
  }

  /** Notes which inode has this name now, and returns it. */
  learn(folder: FolderInode, name: string): Inode | undefined {
    const inode = folder.entries.get(name);
    if (inode === undefined) return undefined;
    const links = this.#linksOf(inode).slice(0, linksMax);
    if (!links.some((link) => link.folder === folder && link.name === name))
      this.#links.set(inode, [...links, { folder, name, pattern: filePatternOf(name) }]);
    return inode;
  }

  /** The path of the inode, or of a name in that folder. Undefined if it has been removed. */
  of(inode: Inode, name = ''): NamedPath | undefined {
    let path = name;
    let files = name && filePatternOf(name);
    for (let current = inode; current !== this.#root;) {
      const [link] = this.#linksOf(current);
      if (link === undefined) return undefined;
      const slash = current.kind === 'folder' ? '/' : '';
      path = `${link.name}${slash}${path}`;
      files = `${link.pattern}${slash}${files}`;
      current = link.folder;
    }
    return { path: path || '/', files: files || '/' };
  }

  #linksOf(inode: Inode): Link[] {
    const links = this.#links.get(inode) ?? [];
    return links.filter(({ folder, name }) => folder.entries.get(name) === inode);
  }
}
