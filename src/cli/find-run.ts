/** Finds a run by its folder, by `latest`, or by a part of its name or seed. */
import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { basename, join } from 'node:path';
import { usageError } from '../core/errors.ts';
import { refuseFile, runFiles } from '../store/run-folder.ts';

/** The folder of the run. If several match, the newest. */
export function findRun(wanted: string, outFolder: string): string {
  if (isRunFolder(wanted)) return wanted;
  const runs = allRuns(outFolder);
  if (wanted === 'latest') return latestOf(outFolder, runs);
  // A run's name ends with its seed. Failing that, match any part of the path below `outFolder`.
  const withSeed = runs.filter((run) => basename(run).endsWith(`-${wanted}`));
  const found = withSeed.at(-1) ?? runs.findLast((run) => run.includes(wanted, outFolder.length));
  if (found !== undefined) return found;
  const hasCampaigns = existsSync(join(outFolder, 'campaigns'));
  throw usageError(
    `unknown run ${wanted}: neither a run's folder nor part of a run's name in ${outFolder}`,
    (runs.length === 0 ? `${outFolder} has no runs yet` : `the newest is ${runs.at(-1)}`) +
      (hasCampaigns ? '; name a run of a campaign by its folder' : ''),
  );
}

export const isRunFolder = (path: string): boolean => existsSync(join(path, runFiles.plan));

function latestOf(outFolder: string, runs: readonly string[]): string {
  const link = join(outFolder, 'latest');
  if (isRunFolder(link)) return realpathSync(link);
  const newest = runs.at(-1);
  if (newest !== undefined) return newest;
  throw usageError(
    `${outFolder} has no runs yet`,
    'dsp test makes one; --out names another folder',
  );
}

/** All runs' folders, the oldest first, because a run's name begins with the time. */
function allRuns(outFolder: string): string[] {
  if (!existsSync(outFolder)) return [];
  refuseFile(outFolder);
  return foldersIn(outFolder)
    .flatMap((kind) => foldersIn(join(outFolder, kind)).map((run) => join(outFolder, kind, run)))
    .filter(isRunFolder)
    .toSorted((a, b) => (basename(a) < basename(b) ? -1 : 1));
}

/** Symbolic links are left out, because `latest` is not a group of runs. */
const foldersIn = (folder: string): string[] =>
  readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name);
