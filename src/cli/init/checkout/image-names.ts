/** Recognises the images that are published from this project, by the project's names. */
import { basename, join } from 'node:path';
import { imageName } from '../../../compose/project/images.ts';
import { readProjectFile } from '../project-files.ts';

export const nameParts = (name: string): string[] => name.toLowerCase().match(/[a-z\d]+/g) ?? [];

/** Words for a project's main program or its edition, which identify no project. */
export const isGenericWord = (word: string): boolean =>
  /^(server|app|api|web|backend|core|ce|oss|community|edition|monorepo|root|src|v\d+)$/.test(word);

/** The names of the package, the folder, the Git remotes and the Go module, without separators. */
export function projectNamesOf(root: string, systemName: string): ReadonlySet<string> {
  const read = (file: string): string => readProjectFile(join(root, file)) ?? '';
  const remotes = read('.git/config').matchAll(/^\[remote [^[]*?\burl\s*=\s*(\S+)/gm);
  const modules = read('go.mod').matchAll(/^module\s+(\S+)/gm);
  const repositories = [...remotes, ...modules].map(([, path]) =>
    basename(path!.replace(/(\/v\d+)?(\.git)?\/?$/, '')),
  );
  const names = [systemName, basename(root), ...repositories].map((name) =>
    nameParts(name)
      .filter((word) => !isGenericWord(word))
      .join(''),
  );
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
