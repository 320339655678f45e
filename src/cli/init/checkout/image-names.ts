/** Recognises the images that are published from this project, by the project's names. */
import { basename, join } from 'node:path';
import { imageName } from '../../../compose/project/images.ts';
import type { Sourced } from '../detected-facts.ts';
import { readProjectFile } from '../project-files.ts';

export const nameParts = (name: string): string[] => name.toLowerCase().match(/[a-z\d]+/g) ?? [];

/** Words for a project's main program or its edition, which identify no project. */
export const isGenericWord = (word: string): boolean =>
  /^(server|app|api|web|backend|core|ce|oss|community|edition|monorepo|root|src|v\d+)$/.test(word);

/** The name without separators and generic words: `rabbitmq` for `rabbitmq-server`. */
export const distinctiveName = (name: string): string =>
  nameParts(name)
    .filter((word) => !isGenericWord(word))
    .join('');

/** The Git remotes and the Go module, as `owner/name`. */
export function repositoriesOf(root: string): Sourced<string>[] {
  const pathsIn = (file: string, pattern: RegExp, from: string): Sourced<string>[] =>
    Array.from((readProjectFile(join(root, file)) ?? '').matchAll(pattern), ([, url]) => {
      const parts = url!.replace(/(\/v\d+)?(\.git)?\/?$/, '').split(/[/:]/);
      return { value: parts.slice(-2).join('/'), from };
    });
  return [
    ...pathsIn('.git/config', /^\[remote [^[]*?\burl\s*=\s*(\S+)/gm, 'its Git remote'),
    ...pathsIn('go.mod', /^module\s+(\S+)/gm, 'go.mod'),
  ];
}

/** The distinctive names of the package, the folder, the Git remotes and the Go module. */
export function projectNamesOf(root: string, systemName: string): ReadonlySet<string> {
  const repositories = repositoriesOf(root).map(({ value }) => basename(value));
  const names = [systemName, basename(root), ...repositories].map(distinctiveName);
  return new Set(names.filter((name) => name !== ''));
}

/**
 * The words that say which part of the project an image is: none for `acme/shop`, and `worker` for
 * `acme/shop-worker` or `shop/worker`. Undefined if the image is not named after the project.
 */
export function componentOf(image: string, names: ReadonlySet<string>): string[] | undefined {
  const words = nameParts(imageName(image));
  const nameEnd = words.findLastIndex((_, index) => names.has(words.slice(0, index + 1).join('')));
  if (nameEnd !== -1) return words.slice(nameEnd + 1);
  const publisher = nameParts(image.split('/').at(-2) ?? '').join('');
  return names.has(publisher) ? words : undefined;
}
