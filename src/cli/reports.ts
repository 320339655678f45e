/**
 * Writes a run's reports for people and CI systems. A report that cannot be written does not change
 * the verdict, but is an error.
 */
import { junitGate, type FailurePolicy } from '../campaign/policy.ts';
import { exitStatus } from '../core/errors.ts';
import { annotations } from '../report/text/annotations.ts';
import { readJudgedRun, writeGateFiles } from '../report/text/write-gate-files.ts';
import { renderReport } from '../report/render.ts';
import { commandFailureOf } from './failure.ts';
import { printCommands, printMessage } from './output.ts';

/** Resolves to 0, or to the exit status of the write error. */
export async function writeRunReports(folder: string, policy?: FailurePolicy): Promise<number> {
  try {
    writeGateFiles(folder, junitGate(policy));
    await renderReport(folder);
    return exitStatus.valid;
  } catch (thrown) {
    const { status, message } = commandFailureOf(thrown);
    printMessage(`dsp: the report of ${folder} could not be written: ${message}`);
    return status;
  }
}

/** Writes annotations if GitHub Actions reads stdout. */
export function annotate(folder: string): void {
  if (process.env['GITHUB_ACTIONS'] === 'true') printCommands(annotations(readJudgedRun(folder)));
}
