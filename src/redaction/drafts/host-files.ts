/** Sorts the files of the host that a script has used by whether their content may be committed. */
import { closeSync, existsSync, openSync, readSync, type Stats, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { ignoredAmong } from '../../core/host/git.ts';
import { homeFolder } from '../../core/host/home.ts';
import { isWithin, realPath } from '../../core/host/paths.ts';
import { isManagedPath } from '../../core/host/version-managers.ts';
import type { ObservedScript } from '../../core/model/observed-start.ts';
import { isEnvFile } from './draft-redactor.ts';

export interface HostFiles {
  /** Of the project, and not ignored by git. */
  readonly committed: readonly string[];
  /** Programs and their libraries, wherever they are. */
  readonly installed: readonly string[];
  /** All others: a file that dsp cannot place is private. */
  readonly private: readonly string[];
}

const systemFolder = /^\/(usr|lib\w*|s?bin|etc|opt|nix|snap|run\/systemd)\//;
const packageFolder = /\/(node_modules|(site|dist)-packages|[\w-]*compile-cache[\w-]*)\//;

/** `repository` is the top folder of the project. */
export function hostFilesOf(script: ObservedScript, repository: string): HostFiles {
  const home = realPath(homeFolder());
  const paths = [...script.originals]
    .map(sourceOf)
    .filter((path) => statsOf(path)?.isFile())
    .map(realPath);
  const libraries = [...new Set(script.runs.map(({ program }) => program))]
    .filter((program) => existsSync(program))
    .map((program) => dirname(realPath(program)))
    .filter((folder) => basename(folder) === 'bin' && ![home, repository].includes(dirname(folder)))
    .map((folder) => join(folder, '../lib'));
  const isOfSystem = (path: string): boolean =>
    systemFolder.test(path) &&
    !isEnvFile(path) &&
    !isWithin(path, repository) &&
    (home === '/' || !isWithin(path, home)) &&
    (statsOf(path)!.mode & 0o004) !== 0;
  const isInstalled = (path: string): boolean =>
    isOfSystem(path) ||
    packageFolder.test(path) ||
    isManagedPath(path, script.environment) ||
    libraries.some((folder) => isWithin(path, folder)) ||
    isOfVirtualEnvironment(path) ||
    isCompiled(path);
  const installed = new Set(paths.filter(isInstalled));
  const others = new Set(paths).difference(installed);
  const ofProject = [...others].filter(
    (path) =>
      isWithin(path, repository) &&
      !isEnvFile(path) &&
      !path.includes('/.git/') &&
      // The project may be the home folder, or have it inside.
      !(isWithin(home, repository) && path.startsWith(`${home}/.`)),
  );
  const committed = new Set(ofProject).difference(ignoredAmong(repository, ofProject));
  return {
    committed: [...committed],
    installed: [...installed],
    private: [...others.difference(committed)],
  };
}

/** Python opens only the compiled copy of a module. */
const sourceOf = (path: string): string =>
  path.replace(/\/__pycache__\/([^/.]+)\.[^/]*pyc$/, '/$1.py');

function statsOf(path: string): Stats | undefined {
  try {
    return statSync(path);
  } catch {
    return undefined;
  }
}

/** Its settings, and its scripts such as `bin/activate`. */
const isOfVirtualEnvironment = (path: string): boolean =>
  basename(path) === 'pyvenv.cfg' ||
  (basename(dirname(path)) === 'bin' && existsSync(join(path, '../../pyvenv.cfg')));

function isCompiled(path: string): boolean {
  if (/\.(jar|class|beam|dll)$/.test(path)) return true;
  const start = Buffer.alloc(4);
  try {
    const file = openSync(path, 'r');
    readSync(file, start);
    closeSync(file);
  } catch {
    return false;
  }
  return start.toString('latin1', 1) === 'ELF';
}
