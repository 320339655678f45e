/** Asks git which of a project's files it would commit, even if there is no repository yet. */
import { cpSync, existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { environmentError } from '../errors.ts';
import { homeFolder } from './home.ts';
import { isWithin, realPath } from './paths.ts';
import { runSync } from './processes.ts';
import { scratchFolder } from './scratch-folder.ts';

const git = (folder: string, args: readonly string[], input = '') =>
  runSync('git', args, { cwd: folder, input, maxBuffer: Infinity });

const hasGit = (): boolean => git('/', ['--version']).exitCode === 0;

/** Throws if the folder may have ignored files, and git is not there to name them. */
export function requireGitFor(folder: string): void {
  const hasRules = checkoutAround(folder) !== undefined || existsSync(join(folder, '.gitignore'));
  if (hasRules && !hasGit())
    throw environmentError(
      'dsp needs git to tell the files that you commit from those that may have secrets',
      'install it, as with apt-get install git',
    );
}

/**
 * The top of the folder's repository, or else the folder. A repository that ignores the folder is
 * not the project's, nor is one that keeps the settings in the home folder.
 */
export function repositoryOf(folder: string): string {
  const top = checkoutAround(folder) ?? folder;
  if (top === folder || isWithin(realPath(homeFolder()), top)) return folder;
  return ignoredAmong(top, [folder]).size > 0 ? folder : top;
}

function checkoutAround(folder: string): string | undefined {
  if (existsSync(join(folder, '.git'))) return folder;
  return dirname(folder) === folder ? undefined : checkoutAround(dirname(folder));
}

/** Those of the paths that git ignores. All must be below `top`, and have no symbolic link. */
export function ignoredAmong(top: string, paths: readonly string[]): Set<string> {
  if (paths.length === 0 || !hasGit()) return new Set();
  // With the index, git would refuse a path in a submodule.
  const check = (...options: string[]) =>
    git(top, [...options, 'check-ignore', '--no-index', '--stdin', '-z'], paths.join('\0'));
  const hasResult = ({ exitCode }: ReturnType<typeof git>): boolean =>
    exitCode === 0 || exitCode === 1;
  let result = existsSync(join(top, '.git')) ? check() : undefined;
  if (result === undefined || !hasResult(result)) {
    // git also refuses the repository of another user, as root finds it in a container.
    using empty = scratchFolder();
    const excludes = join(top, '.git/info/exclude');
    if (existsSync(excludes)) cpSync(excludes, join(empty.path, 'info/exclude'));
    git(empty.path, ['--git-dir=.', 'init', '--bare', '--template=']);
    result = check(`--git-dir=${empty.path}`, '--work-tree=.');
  }
  if (!hasResult(result))
    throw environmentError(`git cannot list the ignored files: ${result.stderr.split('\n')[0]}`);
  return new Set(result.stdout.split('\0').filter(Boolean));
}

/** The files below `top` that have this line of text, and that git does not ignore. */
export function unignoredFilesWith(top: string, text: string): string[] {
  if (text.includes('\n')) return [];
  const search = 'grep --no-index --exclude-standard -IFlz -f - -- :!*node_modules/*'.split(' ');
  const { exitCode, stdout } = git(top, search, text);
  return exitCode === 0 ? stdout.split('\0').filter(Boolean) : [];
}
