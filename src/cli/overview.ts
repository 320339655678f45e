/** All runs of a results folder, for the command line: `dsp list runs` and `index.html`. */
import { join } from 'node:path';
import { messageOf } from '../core/errors.ts';
import { readOverview, writeIndex } from '../campaign/overview/index-file.ts';
import { refuseFile } from '../store/run-folder.ts';
import { print, printJson, printMessage } from './output.ts';
import { textTableLines } from './table.ts';

/**
 * Rewrites `index.html`. A failure is only printed: CI does not depend on the page, so it must not
 * change the exit status.
 */
export function updateIndex(outFolder: string): void {
  try {
    writeIndex(outFolder);
  } catch (thrown) {
    printMessage(`dsp: the index of ${outFolder} could not be written: ${messageOf(thrown)}`);
  }
}

/** Prints the runs as a table or as JSON. The newest run is last, next to the prompt. */
export function listRuns(outFolder: string, json: boolean): void {
  refuseFile(outFolder);
  const runs = readOverview(outFolder).runs.map((listed) => {
    const { stamp: _, ...run } = listed;
    return Object.assign(run, { folder: join(outFolder, run.folder) });
  });
  if (json) return printJson(runs);
  if (runs.length === 0)
    return printMessage(
      `${outFolder} has no runs yet: dsp test makes one; --out names another folder`,
    );
  const rows = runs.map((run) => [
    run.started,
    run.verdict,
    run.seed,
    run.folder,
    run.fingerprints.join(', '),
  ]);
  print(textTableLines([['started (UTC)', 'verdict', 'seed', 'folder', 'failures'], ...rows]));
}
