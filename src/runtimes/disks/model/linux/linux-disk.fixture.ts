/** A disk in memory that behaves as on Linux, with calls by path. */
import { basename, dirname } from 'node:path/posix';
import type { CrashState } from '../../../../core/faults/crash-state.ts';
import type { PowerLoss } from '../../../../core/faults/power-loss.ts';
import { seededRandom } from '../../../../core/random.ts';
import { BytesInMemory } from '../file-bytes.ts';
import { FileTree } from '../file-tree.ts';
import type { FileInode, FolderInode, Inode } from '../inodes.ts';
import type { CachedFile } from './cached-file.ts';
import { crashStatesOf } from './crash-states.ts';
import { type Guarantees, MetadataJournal, type WriteOrder } from './metadata-journal.ts';
import { failPower } from './power-failure.ts';
import { TreePaths } from './tree-paths.ts';

export class LinuxDisk {
  nowMs = 0;
  readonly journal: MetadataJournal;
  readonly tree: FileTree;

  /** `files` are durable. */
  constructor(
    files: Readonly<Record<string, string>> = {},
    guarantees: Guarantees = 'linux',
    writeOrder?: WriteOrder,
  ) {
    this.journal = new MetadataJournal(() => this.nowMs, guarantees, writeOrder);
    this.tree = new FileTree(this.journal, () => new BytesInMemory());
    for (const [path, text] of Object.entries(files)) this.write(path, text);
    this.tree.settle();
  }

  /** Creates the file if needed. */
  file(path: string): CachedFile {
    return (
      this.#inode(path, () => this.tree.newFile(0, 0o644)) as FileInode
    ).content() as CachedFile;
  }

  /** Creates the folder if needed. */
  folder(path: string): FolderInode {
    if (path === '.') return this.tree.root;
    return this.#inode(path, () => this.tree.newFolder(0, 0o755)) as FolderInode;
  }

  write(path: string, text: string, position: number = this.file(path).size): void {
    this.file(path).write(position, Buffer.from(text, 'latin1'));
  }

  rename(from: string, to: string): void {
    const source = this.#nameOf(from);
    const inode = source.folder.entries.get(source.name);
    this.tree.change({ ...source, inode: undefined }, { ...this.#nameOf(to), inode });
  }

  remove(path: string): void {
    this.tree.change({ ...this.#nameOf(path), inode: undefined });
  }

  states(): CrashState[] {
    return crashStatesOf(this.journal, new TreePaths(this.tree));
  }

  losePower(state?: string, seed = 1): PowerLoss {
    return failPower(this.tree, seededRandom(seed), state);
  }

  /** The `runLengths` each file, by path. */
  contents(): Record<string, string> {
    const files = Array.from(
      this.tree.files(),
      ([path, file]) => [path.slice(1), runLengths(file.content())] as const,
    );
    return Object.fromEntries(files);
  }

  #nameOf(path: string): { folder: FolderInode; name: string } {
    return { folder: this.folder(dirname(path)), name: basename(path) };
  }

  #inode(path: string, create: () => Inode): Inode {
    const { folder, name } = this.#nameOf(path);
    if (!folder.entries.has(name)) this.tree.change({ folder, name, inode: create() });
    return folder.entries.get(name)!;
  }
}

/** `a3 _2` for three times the letter a and two zeros. */
export function runLengths(content: Uint8Array): string {
  const runs: string[] = [];
  for (let start = 0, end = 1; start < content.length; end++) {
    const byte = content[start]!;
    if (content[end] === byte) continue;
    runs.push(`${byte === 0 ? '_' : String.fromCodePoint(byte)}${end - start}`);
    start = end;
  }
  return runs.join(' ');
}
