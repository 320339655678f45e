/**
 * Takes the folder of a run that was made elsewhere into a campaign. Only its data files are taken;
 * the report, which has a script, and the commands to repeat the run are written here.
 */
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { dataError } from '../core/errors.ts';
import { shown } from '../core/text/shown.ts';
import { writeGateFiles } from '../report/text/write-gate-files.ts';
import { renderReport } from '../report/render.ts';
import { recheckCommand } from '../store/run-commands.ts';
import { readVerdict } from '../store/read-run.ts';
import { writeVerdict } from '../store/run-folder.ts';
import type { Row } from './row.ts';

/** `path` is relative to the run's folder. */
export const isDataFile = (path: string): boolean =>
  /^([\w-]+\/){0,4}([\w-][\w.-]*\.(json|jsonl|log|times)|hosts)$/.test(path);

/** Relative paths, without links, which a recursive `readdirSync` would follow. */
export const dataFilesIn = (folder: string, below = ''): string[] =>
  readdirSync(join(folder, below), { withFileTypes: true }).flatMap((entry) => {
    const path = join(below, entry.name);
    if (entry.isDirectory()) return dataFilesIn(folder, path);
    return entry.isFile() && isDataFile(path) ? [path] : [];
  });

/**
 * Resolves with the row as it is to be recorded. `fill` writes the data files into the folder that
 * it is given. After a rejection nothing of the folder is left.
 */
export async function adoptRun(
  campaignFolder: string,
  row: Row,
  fill: (path: string) => Promise<void> | void,
): Promise<Row> {
  const named = row.folder ?? '';
  if (!/^runs\/[^./\\][^/\\]*\/\w[\w.-]*$/.test(named))
    throw dataError(`${shown(named)} is not the name of a run's folder`);
  let folder = named;
  for (let copy = 2; existsSync(join(campaignFolder, folder)); copy++) folder = `${named}.${copy}`;
  const path = join(campaignFolder, folder);
  try {
    await fill(path);
    writeVerdict(path, { ...readVerdict(path), replay: row.replay, recheck: recheckCommand(path) });
    writeGateFiles(path);
  } catch (thrown) {
    rmSync(path, { recursive: true, force: true });
    throw thrown;
  }
  // The history is worth keeping without a report, and `dsp report` says why there is none.
  await renderReport(path).catch(() => undefined);
  return { ...row, folder };
}

export function withoutFolder(row: Row): Row {
  const { folder: _, ...rest } = row;
  return rest;
}
