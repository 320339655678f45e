/** The paths of a tree's folders and files at one moment, without a leading slash. */
import { filePatternOf } from '../../../../core/faults/file-pattern.ts';
import type { FileTree } from '../file-tree.ts';
import type { SimulatedFile } from '../file.ts';
import type { FolderInode } from '../inodes.ts';
import type { NameChange } from '../name-change.ts';
import { CachedFile } from './cached-file.ts';
import type { DirtyFile } from './recipes.ts';

export class TreePaths {
  readonly files = new Map<SimulatedFile, string>();
  readonly #folders = new Map<FolderInode, string>();
  readonly #patterns = new Map<string, string>();

  constructor(tree: FileTree) {
    for (const [path, file] of tree.files()) this.files.set(file, path.slice(1));
    this.#folders.set(tree.root, '');
    if (tree.root.xattrs) this.#folders.set(tree.root.xattrs, '#');
    tree.walk((path, inode) => {
      if (inode.xattrs) this.#folders.set(inode.xattrs, `${path.slice(1)}#`);
      if (inode.kind === 'folder') this.#folders.set(inode, `${path.slice(1)}/`);
    });
  }

  /** Undefined if the folder has been removed. */
  ofName({ folder, name }: NameChange): string | undefined {
    const prefix = this.#folders.get(folder);
    return prefix === undefined ? undefined : `${prefix}${name}`;
  }

  patternOf(path: string): string {
    const pattern = this.#patterns.get(path) ?? filePatternOf(path);
    this.#patterns.set(path, pattern);
    return pattern;
  }

  /**
   * The files that have unsynced data, or may have some in a mapping. Those with a substitute are
   * described by it.
   */
  dirtyFiles(
    substitutes?: ReadonlyMap<SimulatedFile, CachedFile>,
  ): (DirtyFile & { readonly file: CachedFile })[] {
    const dirty = [];
    for (const [file, path] of this.files) {
      if (!(file instanceof CachedFile)) continue;
      const content = substitutes?.get(file) ?? file;
      if (content.hasUnsyncedData || content.isMapped)
        dirty.push({ ...content.unsynced, file, pattern: this.patternOf(path) });
    }
    return dirty;
  }
}
