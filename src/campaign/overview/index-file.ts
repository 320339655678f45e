/**
 * Writes a results folder's `index.html`. The data embedded in it is the cache for the next write.
 */
import { lstatSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Overview } from './model.ts';
import { overviewIn, pageOf, pageStart } from './render.ts';
import { scanResultsFolder } from './scan.ts';

const indexIn = (outFolder: string): string => join(outFolder, 'index.html');

/** Lists the folder's runs and campaigns, with the existing page as a cache. Writes nothing. */
export const readOverview = (outFolder: string): Overview =>
  scanResultsFolder(outFolder, overviewIn(existingPage(indexIn(outFolder)) ?? ''));

/**
 * Updates `index.html` atomically. It never overwrites one that dsp did not write, because `--out`
 * may name any folder.
 */
export function writeIndex(outFolder: string): void {
  const path = indexIn(outFolder);
  const previous = existingPage(path);
  if (previous === undefined) return;
  const temporary = join(outFolder, `.index-${process.pid}`);
  try {
    writeFileSync(temporary, pageOf(scanResultsFolder(outFolder, overviewIn(previous))), {
      flag: 'wx',
    });
    renameSync(temporary, path);
  } finally {
    rmSync(temporary, { force: true });
  }
}

/** Reads the existing page. Returns '' if there is none, and undefined if dsp did not write it. */
function existingPage(path: string): string | undefined {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  if (stats === undefined) return '';
  const text = stats.isFile() ? readFileSync(path, 'utf8') : '';
  return text.startsWith(pageStart) ? text : undefined;
}
