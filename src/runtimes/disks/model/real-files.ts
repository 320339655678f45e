/**
 * Exposes this host's real files, such as sources and templates, to simulated programs. A program
 * sees a file as it was at the first look-up, and changes only the copy on its simulated disk.
 */
import { existsSync, readdirSync, readFileSync, realpathSync, statSync, type Stats } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative, sep } from 'node:path';
import type { SimulatedFile } from './file.ts';
import { type Attributes, type FileInode, type Inode, newFolder } from './inodes.ts';

/** Creates a file in which this content is durable. */
type FileLoader = (content: Uint8Array) => SimulatedFile;

/** The file or folder at this path; undefined if there is none that a program may see. */
export function realInode(path: string, number: number, load: FileLoader): Inode | undefined {
  if (!isVisible(path)) return undefined;
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined) return undefined;
  if (stats.isDirectory()) return newFolder(number, attributesOf(stats), realpathSync(path));
  return realFile(path, number, stats, load);
}

export const realNames = (folder: string): string[] =>
  readdirSync(folder).filter((name) => isVisible(join(folder, name)));

/**
 * Hides the content of the temporary folder, which would differ from run to run. The entry that
 * contains the working folder stays visible, because the program's sources are there.
 */
function isVisible(path: string): boolean {
  // On macOS the folder is behind a symbolic link, so it has two paths.
  const real = existsSync(tmpdir()) ? realpathSync.native(tmpdir()) : tmpdir();
  const [workingEntry] = firstNameBelow(real, process.cwd());
  return [tmpdir(), real].every((temporary) => {
    const [name, isOutside] = firstNameBelow(temporary, path);
    return isOutside || name === workingEntry;
  });
}

/**
 * Returns the first segment of `path` below `folder`, and whether the path is not below it at all.
 */
function firstNameBelow(folder: string, path: string): [name: string, isOutside: boolean] {
  const [name = ''] = relative(folder, path).split(sep);
  return [name, name === '' || name === '..'];
}

function realFile(path: string, number: number, stats: Stats, load: FileLoader): FileInode {
  let file: SimulatedFile | undefined;
  return {
    kind: 'file',
    number,
    attributes: attributesOf(stats),
    links: 1,
    real: realpathSync(path),
    content() {
      file ??= load(stats.isFile() ? readFileSync(path) : new Uint8Array());
      return file;
    },
    get isLoaded() {
      return file !== undefined;
    },
    get size() {
      return file?.size ?? stats.size;
    },
  };
}

/**
 * All times are the modification time. The real access time would differ between runs, because
 * reading the file changes it.
 */
const attributesOf = ({ mode, mtimeMs }: Stats): Attributes => ({
  mode,
  accessedMs: mtimeMs,
  modifiedMs: mtimeMs,
  changedMs: mtimeMs,
  bornMs: mtimeMs,
  uid: 0,
  gid: 0,
});
