/** The mounts that give a command of `localCluster()` or `localJob()` its files and folders. */
import { existsSync, readFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { z } from 'zod';
import { is, isNonEmptyString } from '../../config/definitions/check-definition.ts';
import { usageError } from '../../core/errors.ts';
import { homeFolder } from '../../core/host/home.ts';
import { isWithin } from '../../core/host/paths.ts';
import { type SecretSource, valueOfFile } from '../../core/model/secret-source.ts';
import type { HostMount } from '../../core/seams/role.ts';

export interface LocalOptions {
  /** Where the commands run, which they know as `$PROJECT_FOLDER` [dsp's working folder]. */
  readonly folder?: string | URL;
  /** Variables for all the commands, besides those of dsp's shell [none]. */
  readonly environment?: Readonly<Record<string, string>>;
  /**
   * Further variables, each read when the cluster starts and hidden in the results: a `variable` of
   * dsp's shell, a `variable` in a `file` such as `.env`, or the text of a `file` [none].
   */
  readonly secrets?: Readonly<Record<string, SecretSource>>;
  /**
   * Another path at which they find `folder`, for files that name it so, or a `file` that has this
   * path [none].
   */
  readonly folderAlias?: string | { readonly file: string };
}

export const pathsSchema = z.record(z.string(), is('a path', isNonEmptyString)).optional();

export const pathOf = (path: string | URL): string =>
  resolve(typeof path === 'string' ? path : fileURLToPath(path));

export const pathIn = (folder: string, path: string): string =>
  resolve(folder, path.replace(/^~(?=\/)/, homeFolder));

/** The first is the root of the node's disk. The others are further volumes. */
export const dataMounts = (paths: readonly string[], folder: string): HostMount[] =>
  paths.map((path, index) => {
    const source = pathIn(folder, path);
    return { content: index === 0 ? 'disk' : 'empty', source, paths: [source], isShared: false };
  });

/** `files` has a source for each path. `owner` names the definition in an error. */
export const fileMounts = (
  owner: string,
  files: Readonly<Record<string, string>>,
  folder: string,
): HostMount[] =>
  Object.entries(files).map(([path, from]) => {
    const source = pathIn(folder, from);
    if (!existsSync(source)) throw usageError(`${owner}: there is no file ${from}`);
    return { content: 'copy', source, paths: [pathIn(folder, path)], isShared: false };
  });

/** For a mount point that the host lacks, `nodeRoot` makes a private stand-in for its folder. */
export const privateFolderMounts = (folders: readonly string[], folder: string): HostMount[] =>
  folders.map((path) => {
    const source = join(pathIn(folder, path), '.dsp-private');
    return { content: 'empty', source, paths: [source], isShared: false };
  });

/** Makes `folder`, and each mount in it, appear below `alias` too. */
export function withAlias(
  mounts: readonly HostMount[],
  folder: string,
  option: LocalOptions['folderAlias'],
): readonly HostMount[] {
  const alias = typeof option === 'object' ? aliasIn(option.file, folder) : option;
  if (alias === undefined || resolve(alias) === folder) return mounts;
  const project: HostMount = { content: 'copy', source: folder, paths: [folder], isShared: false };
  const aliasesOf = (path: string): string[] =>
    isWithin(path, folder) ? [join(alias, relative(folder, path))] : [];
  const aliased = (mount: HostMount): HostMount => ({
    ...mount,
    paths: [...mount.paths.flatMap(aliasesOf), ...mount.paths],
  });
  return [project, ...mounts].map(aliased);
}

function aliasIn(file: string, folder: string): string {
  const path = pathIn(folder, file);
  if (!existsSync(path)) throw usageError(`folderAlias: there is no file ${file}`);
  return valueOfFile(readFileSync(path, 'utf8'));
}
