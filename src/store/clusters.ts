/**
 * The folder of a sweep that ran on several clusters (ADR 44). It holds the first cluster's files
 * like any run, and each further cluster is a complete run in `clusters/N`. Its `verdict.json` and
 * `plan.json` cover the whole sweep, so the first cluster's own have other names.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Plan } from '../core/model/plan.ts';
import { readPlan, readVerdict } from './read-run.ts';
import { runFiles } from './run-folder.ts';
import type { VerdictFile } from './verdict-file.ts';
import { clusterFolder, clusterFolders } from './cluster-folders.ts';

export { clusterFolder, clusterFolders };

export interface JudgedCluster {
  readonly plan: Plan;
  readonly verdict: VerdictFile;
}

/** The report of one cluster alone, relative to the run's folder. */
export const clusterReport = (cluster: number): string =>
  cluster === 1 ? runFiles.clusterReport : join(clusterFolder('', cluster), runFiles.report);

/** Whether the run's verdict is merged from those of its clusters. */
export const isMerged = (runFolder: string): boolean =>
  existsSync(join(runFolder, runFiles.clusterVerdict));

/** The name of the file with the verdict of this folder's history alone. */
export const ownVerdictFile = (folder: string): string =>
  isMerged(folder) ? runFiles.clusterVerdict : runFiles.verdict;

/** The plan that this folder's history was recorded from. */
export const readOwnPlan = (folder: string): Plan =>
  existsSync(join(folder, runFiles.clusterPlan))
    ? readPlan(folder, runFiles.clusterPlan)
    : readPlan(folder);

/** Reads one of `clusterFolders`, without the results of the others. */
export const readCluster = (folder: string): JudgedCluster => ({
  plan: readOwnPlan(folder),
  verdict: readVerdict(folder, ownVerdictFile(folder)),
});
