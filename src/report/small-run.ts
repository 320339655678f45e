/** Adds the smaller run that `dsp test` found to the report of the run that failed. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describeCluster } from '../core/model/cluster-size.ts';
import { messageOf } from '../core/errors.ts';
import { temporaryFolder } from '../runtimes/leftovers/temporary-folder.ts';
import { runFiles } from '../store/run-folder.ts';
import { unpackSmallRun } from '../store/small-run.ts';
import { makeReport } from './make-report.ts';
import type { Report } from './model.ts';
import { readRun } from './read-run.ts';
import { textOfLine } from './text-table.ts';

/** A small run that cannot be read becomes a notice. */
export async function withSmallRun(original: Report, folder: string): Promise<Report> {
  if (!existsSync(join(folder, runFiles.shrunk))) return original;
  try {
    using unpacked = temporaryFolder();
    const { isSmallest } = unpackSmallRun(folder, unpacked.path);
    const run = await readRun(unpacked.path);
    const report = { ...makeReport(run), files: [], briefs: [] };
    return { ...original, smallRun: { report, cluster: describeCluster(run.plan), isSmallest } };
  } catch (thrown) {
    const notice = `The smaller run in ${runFiles.shrunk} cannot be shown: ${textOfLine(messageOf(thrown))}`;
    return { ...original, notices: [...original.notices, notice] };
  }
}
