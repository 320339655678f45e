/** Looks for the files of a project that may describe its API. */
import { type Dirent, readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

/** `openapi.yaml`, `bank.swagger.json`, `openapi-v2.yml`. */
export const hasApiName = (file: string): boolean => /open-?api|swagger/i.test(basename(file));

const plainName = /^(api|api[-_.]?(docs?|spec)|spec|oas)\.\w+$/i;
const apiFolder = /^(open-?api|swagger|api[-_]?(docs?|specs?)|specs?|contracts?)$/i;
/** What is installed or built, and the APIs of others. */
const passedOver =
  /^(\..*|node_modules|vendor|third[-_]party|venv|dist|build|target|coverage|results|tests?|testdata|fixtures|examples?|mocks?)$/i;

/** As deep as `src/main/resources/static`. */
const depthMax = 4;
const foldersMax = 2000;

/** Paths relative to the folder: the nearest first, and of those the ones with a telling name. */
export function apiFilesIn(folder: string): string[] {
  const found: string[] = [];
  let level = ['.'];
  for (let depth = 0; depth <= depthMax; depth++) {
    const entries = level
      .slice(0, foldersMax)
      .flatMap((each) =>
        entriesOf(join(folder, each)).map((e) => [join(each, e.name), e] as const),
      );
    const files = entries.filter(([path, e]) => !e.isDirectory() && mayBeApi(path)).map(([p]) => p);
    found.push(...files.filter(hasApiName), ...files.filter((file) => !hasApiName(file)));
    level = entries.filter(([, e]) => e.isDirectory() && !passedOver.test(e.name)).map(([p]) => p);
  }
  return found;
}

const mayBeApi = (path: string): boolean =>
  /\.(json|ya?ml)$/i.test(path) &&
  (hasApiName(path) || plainName.test(basename(path)) || apiFolder.test(basename(dirname(path))));

function entriesOf(folder: string): Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true }).toSorted((a, b) =>
      a.name < b.name ? -1 : 1,
    );
  } catch {
    return [];
  }
}
