/** Makes the runs of one batch on a worker's machine, and uploads the folders that are kept. */
import { cpSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { plannedRun, type Campaign } from '../campaign.ts';
import { campaignFiles } from '../campaign-folder.ts';
import { withoutFolder } from '../foreign-run.ts';
import { makeRun } from '../make-run.ts';
import type { Row } from '../row.ts';
import { messageOf } from '../../core/errors.ts';
import { traitsOf } from '../../core/model/runtime-traits.ts';
import { temporaryFolder } from '../../runtimes/leftovers/temporary-folder.ts';
import type { Worker } from '../workers/worker.ts';
import { packFolder } from './archive.ts';
import type { Batch, MadeRun } from './messages.ts';

export interface BatchOptions {
  readonly campaign: Campaign;
  /** Where folders stay that are too large for the queue. */
  readonly outFolder: string;
  readonly upload: (archive: Buffer) => Promise<string>;
  readonly onNote: (line: string) => void;
  /** Aborts to end the run in progress, and to begin no other. */
  readonly signal: AbortSignal;
  readonly stopNow: AbortSignal;
}

/** A batch that is slower than expected ends early, so that other workers can share the rest. */
const batchMsMax = 5000;

export async function* makeBatch(
  batch: Batch,
  worker: Worker,
  options: BatchOptions,
): AsyncGenerator<MadeRun, void> {
  const { campaign, signal, onNote } = options;
  const { keep, runSecondsMax, coverage = false } = campaign;
  using scratch = temporaryFolder();
  const ofRuns = { keep, runSecondsMax, coverage, folder: scratch.path, signal, onNote };
  const endMs = performance.now() + batchMsMax;
  for (const run of batch) {
    const planned = plannedRun(campaign, run);
    const row = await makeRun(planned, worker, ofRuns);
    if (row === undefined || options.stopNow.aborted) return;
    // The signal may have killed the run's processes, or cut its folder short. Another worker
    // repeats the run, unless it has a violation that may not show again.
    if (signal.aborted && (traitsOf(planned.plan.runtime).isVirtual || row.verdict !== 'invalid'))
      return;
    yield await withArchive(row, scratch.path, options);
    if (performance.now() > endMs) return;
  }
}

async function withArchive(row: Row, scratch: string, options: BatchOptions): Promise<MadeRun> {
  if (row.folder === undefined) return { row };
  const path = join(scratch, row.folder);
  let archive: Buffer;
  try {
    archive = await packFolder(path);
  } catch (thrown) {
    const fate = keepHere(path, join(options.outFolder, relative(campaignFiles.runs, row.folder)));
    options.onNote(`the folder of ${row.cell} seed ${row.seed} ${fate}: ${messageOf(thrown)}`);
    return { row: withoutFolder(row) };
  } finally {
    rmSync(path, { recursive: true, force: true });
  }
  return { row, archive: await options.upload(archive) };
}

function keepHere(from: string, to: string): string {
  try {
    cpSync(from, to, { recursive: true });
    return `stays on the worker, in ${to}`;
  } catch (thrown) {
    return `can be neither kept (${messageOf(thrown)}) nor sent`;
  }
}
