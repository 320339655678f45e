/**
 * Decides whether a checkout's `dist/` was built from its present sources. It compares contents,
 * because modification times miss deleted files and change with every copy or switch of branches.
 */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The file in `dist/` that holds the digest of the sources. */
export const stampName = 'sources.digest';

const folders = ['src', 'nodes', 'workloads', 'checkers', 'nemeses', 'scripts'];
/** Names that do not affect the build: hidden files, tests, fixtures and Markdown. */
const notBuilt = /^\.|\.(test\.ts|fixture\.ts|md)$/;

export function isBuildCurrent(checkout: string): boolean {
  const stamp = join(checkout, 'dist', stampName);
  return existsSync(stamp) && readFileSync(stamp, 'utf8') === digestOfSources(checkout);
}

export function digestOfSources(checkout: string): string {
  const hash = createHash('sha256');
  const add = (folder: string): void => {
    for (const entry of readdirSync(`${checkout}/${folder}`, { withFileTypes: true })) {
      if (notBuilt.test(entry.name)) continue;
      const path = `${folder}/${entry.name}`;
      if (entry.isDirectory()) add(path);
      else hash.update(`${path}\0${readFileSync(`${checkout}/${path}`, 'utf8')}\0`);
    }
  };
  for (const folder of folders) if (existsSync(join(checkout, folder))) add(folder);
  return hash.digest('hex');
}
