/** Reads a configuration's source code, for the packages and programs that it names. */
import { dirname, join } from 'node:path';
import { configFileNames } from '../../config/load.ts';
import { readProjectFile } from './project-files.ts';

/** Limits the files read, in case the configuration imports the whole application. */
const filesMax = 20;

/**
 * Concatenates the folder's configuration and the local files that it imports, without comments.
 */
export function configText(folder: string): string {
  const sources = new Map<string, string>();
  // Adds the first of these files that exists.
  const addFirstOf = (paths: readonly string[]): void => {
    for (const path of paths) {
      const text = readProjectFile(path);
      if (text === undefined) continue;
      if (sources.size < filesMax) sources.set(path, withoutComments(text));
      return;
    }
  };
  addFirstOf(configFileNames.map((name) => join(folder, name)));
  // The loop also visits the files that it adds to the map.
  for (const [path, text] of sources)
    for (const [, specifier] of text.matchAll(/\bfrom\s*['"](\.\.?\/[^'"]+)['"]/g))
      addFirstOf(importCandidates(join(dirname(path), specifier!)));
  return [...sources.values()].join('\n');
}

const importCandidates = (path: string): readonly string[] => [
  path,
  path.replace(/js$/, 'ts'),
  ...['.ts', '.js', '/index.ts', '/index.js'].map((extension) => path + extension),
];

const withoutComments = (text: string): string =>
  text.replaceAll(/(^|\s)(\/\/.*|\/\*[^]*?\*\/)/g, '$1');
