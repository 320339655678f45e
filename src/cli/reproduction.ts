/** Records and words the rate at which a shrunk run of real nodes fails. */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type MeasuredRate, runsNeededAt } from '../campaign/shrink/rate.ts';
import { messageOf } from '../core/errors.ts';
import type { Finding } from '../core/findings/verdict.ts';
import { renderReport } from '../report/render.ts';
import { summaryMarkdown } from '../report/text/summary.ts';
import { readJudgedRun } from '../report/text/write-gate-files.ts';
import { readVerdict } from '../store/read-run.ts';
import { failureRateText, type Reproduction, writeReproduction } from '../store/reproduction.ts';
import { hasVerdict, runFiles } from '../store/run-folder.ts';
import { printMessage } from './output.ts';

/** Writes nothing unless a measured run has failed. The caller writes the shrunk run's reports. */
export async function recordReproduction(
  original: { readonly folder: string; readonly finding: Finding },
  shrunkFolder: string,
  measured: Omit<Reproduction, 'finding'>,
): Promise<void> {
  if (measured.failures === 0) return;
  const { type, title } = original.finding;
  const { findings } = readVerdict(shrunkFolder);
  const ofType = findings.filter((each) => each.type === type);
  const shown = ofType.find((each) => each.title === title) ?? ofType[0] ?? findings[0]!;
  writeReproduction(shrunkFolder, {
    finding: { type: shown.type, title: shown.title },
    ...measured,
  });
  try {
    writeReproduction(original.folder, { finding: { type, title }, ...measured });
    if (!hasVerdict(original.folder)) return;
    // junit.xml stays, because it reflects the known failures of the original command.
    const summary = summaryMarkdown(readJudgedRun(original.folder));
    rmSync(join(original.folder, runFiles.summary), { force: true });
    writeFileSync(join(original.folder, runFiles.summary), summary);
    await renderReport(original.folder);
  } catch (thrown) {
    // It may be a read-only artifact of CI.
    printMessage(`note: the report of ${original.folder} was not updated: ${messageOf(thrown)}`);
  }
}

export function rateRowOf(rate: MeasuredRate): string {
  if (rate.failures > 0)
    return `${failureRateText(rate)}; with ${runsNeededAt(rate)} runs, the test misses the bug with a chance below 1 %`;
  const seen =
    rate.runs === 0 ? 'not measured in time' : `none of ${rate.runs} further runs failed`;
  return `${seen}, so a pass of the test does not show a fix`;
}
