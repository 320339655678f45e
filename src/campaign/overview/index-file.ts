/** Writes `index.html`. The data in the page is also the cache for the next one. */
import { lstatSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Overview } from './model.ts';
import { overviewIn, pageOf, pageStart } from './render.ts';
import { scan } from './scan.ts';

const indexIn = (outFolder: string): string => join(outFolder, 'index.html');

export const readOverview = (outFolder: string): Overview =>
  scan(outFolder, overviewIn(ownPage(indexIn(outFolder)) ?? ''));

/** Leaves an `index.html` alone that dsp did not write: `--out` may name any folder. */
export function writeIndex(outFolder: string): void {
  const path = indexIn(outFolder);
  const earlier = ownPage(path);
  if (earlier === undefined) return;
  const draft = join(outFolder, `.index-${process.pid}`);
  try {
    writeFileSync(draft, pageOf(scan(outFolder, overviewIn(earlier))), { flag: 'wx' });
    renameSync(draft, path);
  } finally {
    rmSync(draft, { force: true });
  }
}

/** Empty if the name is free, and undefined if something else has it. */
function ownPage(path: string): string | undefined {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  if (stats === undefined) return '';
  const text = stats.isFile() ? readFileSync(path, 'utf8') : '';
  return text.startsWith(pageStart) ? text : undefined;
}
