/** Finds the clusters of a run. It loads no schema, which would slow the start of `dsp check`. */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { runFiles } from './run-folder.ts';

/** The folder with the history and the logs of a finding's or a step's `cluster`. */
export const clusterFolder = (runFolder: string, cluster = 1): string =>
  cluster === 1 ? runFolder : join(runFolder, runFiles.clusters, String(cluster));

/** The folders of all clusters that have started, the run's own first. */
export function clusterFolders(runFolder: string): string[] {
  const folders = [runFolder];
  for (;;) {
    const next = clusterFolder(runFolder, folders.length + 1);
    if (!statSync(join(next, runFiles.history), { throwIfNoEntry: false })?.size) return folders;
    folders.push(next);
  }
}
