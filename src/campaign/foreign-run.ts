/**
 * Imports the folder of a run from another machine (a shard or a queue worker) into a campaign. The
 * folder is untrusted, so only its data files are copied. The report, which contains a script, and
 * the commands that repeat the run are regenerated here.
 */
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { dataError } from '../core/errors.ts';
import { shown } from '../core/text/shown.ts';
import { writeGateFiles } from '../report/text/write-gate-files.ts';
import { renderReport } from '../report/render.ts';
import { withoutKeptDisks } from '../run/recording/kept-disks.ts';
import { recheckCommand, replayFolderCommand } from '../store/run-commands.ts';
import { readVerdict } from '../store/read-run.ts';
import { runFiles, writeVerdict } from '../store/run-folder.ts';
import type { CampaignRow } from './row.ts';
import { clusterFolders, isMerged, ownVerdictFile, readCluster } from '../store/clusters.ts';

/**
 * Whether a path, relative to the run's folder, may be copied: a `.json`, `.jsonl`, `.log`,
 * `.times` or `hosts` file at most four folders deep. No part may begin with a dot. Kept disks stay
 * behind, because they may be far larger than the limits.
 */
export const isDataFile = (path: string): boolean =>
  !path.replace(/^clusters\/\d+\//, '').startsWith(`${runFiles.disks}/`) &&
  /^([\w-]+\/){0,4}([\w-][\w.-]*\.(json|jsonl|log|times)|hosts)$/.test(path);

/** Lists the data files as relative paths. Unlike a recursive `readdirSync`, it skips symlinks. */
export const dataFilesIn = (folder: string, below = ''): string[] =>
  readdirSync(join(folder, below), { withFileTypes: true }).flatMap((entry) => {
    const path = join(below, entry.name);
    if (entry.isDirectory()) return dataFilesIn(folder, path);
    return entry.isFile() && isDataFile(path) ? [path] : [];
  });

/** `runs/<name of the test>/<name of the run>`. It cannot lead out of the campaign's folder. */
const runFolderPattern = /^runs\/[^./\\][^/\\]*\/\w[\w.-]*$/;
/**
 * Creates the run's folder, and resolves with the row to record. `fill` writes the data files into
 * the path that it receives. On failure the folder is removed.
 */
export async function adoptRun(
  campaignFolder: string,
  row: CampaignRow,
  fill: (path: string) => Promise<void> | void,
): Promise<CampaignRow> {
  const requested = row.folder ?? '';
  if (!runFolderPattern.test(requested))
    throw dataError(`${shown(requested)} is not the name of a run's folder`);
  // If the name is taken, append `.2`, `.3` and so on.
  let folder = requested;
  for (let copy = 2; existsSync(join(campaignFolder, folder)); copy++)
    folder = `${requested}.${copy}`;
  const path = join(campaignFolder, folder);
  try {
    await fill(path);
    const verdict = readVerdict(path);
    const findings = verdict.findings.map(withoutKeptDisks);
    writeVerdict(path, { ...verdict, findings, replay: row.replay, recheck: recheckCommand(path) });
    if (isMerged(path)) clusterFolders(path).forEach(adoptCluster);
    writeGateFiles(path);
  } catch (thrown) {
    rmSync(path, { recursive: true, force: true });
    throw thrown;
  }
  // The history is worth keeping without a report, and `dsp report` says why there is none.
  await renderReport(path).catch(() => undefined);
  return { ...row, folder };
}

function adoptCluster(folder: string): void {
  const { verdict } = readCluster(folder);
  const findings = verdict.findings.map(withoutKeptDisks);
  const commands = { replay: replayFolderCommand(folder), recheck: recheckCommand(folder) };
  writeVerdict(folder, { ...verdict, findings, ...commands }, ownVerdictFile(folder));
}

export function withoutFolder(row: CampaignRow): CampaignRow {
  const { folder: _, ...rest } = row;
  return rest;
}
