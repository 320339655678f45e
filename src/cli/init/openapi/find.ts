/** Looks for the files of a project that may describe its API. */
import { basename, dirname, join } from 'node:path';
import { sortedEntriesOf } from '../project-tree.ts';

/** `openapi.yaml`, `bank.swagger.json`, `openapi-v2.yml`. */
export const hasApiName = (file: string): boolean => /open-?api|swagger/i.test(basename(file));

const genericName = /^(api|api[-_.]?(docs?|spec)|spec|oas)\.\w+$/i;
const apiFolder = /^(open-?api|swagger|api[-_]?(docs?|specs?)|specs?|contracts?)$/i;
/** Folders with installed or built files, tests, or third-party APIs. */
const skippedFolders =
  /^(\..*|node_modules|vendor|third[-_]party|venv|dist|build|target|coverage|results|tests?|testdata|fixtures|examples?|mocks?)$/i;

/** Deep enough to reach `src/main/resources/static`. */
const depthMax = 4;
const foldersMax = 2000;

/** The most files to try, because a folder such as `openapi/` may have hundreds of fragments. */
export const apiFilesTriedMax = 30;

/**
 * Searches breadth first and returns relative paths, shallowest first. At each depth, files with
 * "openapi" or "swagger" in their name come first.
 */
export function apiFilesIn(folder: string): string[] {
  const found: string[] = [];
  let level = ['.'];
  for (let depth = 0; depth <= depthMax; depth++) {
    const entries = level
      .slice(0, foldersMax)
      .flatMap((each) =>
        sortedEntriesOf(join(folder, each)).map(
          (entry) => [join(each, entry.name), entry] as const,
        ),
      );
    const files = entries
      .filter(([path, entry]) => !entry.isDirectory() && mayBeApi(path))
      .map(([path]) => path);
    found.push(...files.filter(hasApiName), ...files.filter((file) => !hasApiName(file)));
    level = entries
      .filter(([, entry]) => entry.isDirectory() && !skippedFolders.test(entry.name))
      .map(([path]) => path);
  }
  return found;
}

const mayBeApi = (path: string): boolean =>
  /\.(json|ya?ml)$/i.test(path) &&
  (hasApiName(path) || genericName.test(basename(path)) || apiFolder.test(basename(dirname(path))));
