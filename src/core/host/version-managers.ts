/** Recognises what belongs to a version manager, such as pyenv, and so to one machine only. */
import { basename, delimiter, dirname } from 'node:path';
import { homeFolder } from './home.ts';
import { isWithin } from './paths.ts';

const managers = 'pyenv|rbenv|nodenv|goenv|jenv|plenv|nvm|fnm|asdf|mise|volta|sdkman|rvm|rustup';
const usualFolder = new RegExp(
  String.raw`/(\.(${managers})|(share|state)/(${managers})|fnm_multishells)(/|$)`,
);
const variableName = new RegExp(`^_*(${managers})_`, 'i');

/** A manager in an unusual folder shows by its `shims` on the `PATH`, or by `NVM_DIR`. */
export function isManagedPath(path: string, variables: ReadonlyMap<string, string>): boolean {
  if (usualFolder.test(path)) return true;
  const searched = (variables.get('PATH') ?? '').split(delimiter);
  return searched
    .filter((folder) => basename(folder) === 'shims')
    .map(dirname)
    .concat(variables.get('NVM_DIR') || [])
    .some((root) => isWithin(path, root) && !isWithin(homeFolder(), root));
}

export const isManagerVariable = (name: string): boolean => variableName.test(name);
