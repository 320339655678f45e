/**
 * Makes one run of a campaign with a worker, and summarizes the result in a row.
 *
 * With virtual time, a run is made in memory. If it is not valid, it is repeated in a folder: the
 * same plan gives the same run. Otherwise the run is made in a folder from the beginning, and the
 * folder is removed if it is not needed.
 */
import { rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { messageOf } from '../core/errors.ts';
import { traitsOf } from '../core/model/runtime-traits.ts';
import { verdictWords } from '../report/text/judged-run.ts';
import { writeGateFiles } from '../report/text/write-gate-files.ts';
import { renderReport } from '../report/render.ts';
import type { Judged, TaskOutcome, Task } from './workers/task.ts';
import type { Worker } from './workers/worker.ts';
import { type Campaign, easedRun, type PlannedRun } from './campaign.ts';
import { campaignFiles } from './campaign-folder.ts';
import { rounded, rowOf, type Row } from './row.ts';

export interface MakeRunOptions extends Pick<Campaign, 'keep' | 'runSecondsMax' | 'coverage'> {
  readonly folder: string;
  /** Aborts to heal, end the run, and judge the recorded history. */
  readonly signal: AbortSignal;
  /** Called with problems that do not affect the run itself. */
  readonly onNote: (line: string) => void;
}

/**
 * Undefined if the run was stopped without a result. A run that proves nothing because it was drawn
 * short, or with too many faults, is made again: see `easedRun`.
 */
export async function makeRun(
  run: PlannedRun,
  worker: Worker,
  options: MakeRunOptions,
): Promise<Row | undefined> {
  const row = await makeOnce(run, worker, options);
  const eased = row?.reason === 'vacuous' ? easedRun(run) : undefined;
  if (row === undefined || eased === undefined) return row;
  if (row.folder !== undefined)
    rmSync(join(options.folder, row.folder), { recursive: true, force: true });
  const again = await makeOnce(eased, worker, options);
  return (
    again && {
      ...again,
      isEased: true,
      cpuSeconds: rounded(row.cpuSeconds + again.cpuSeconds),
      ...(row.coverage && { coverage: [...row.coverage, ...(again.coverage ?? [])] }),
    }
  );
}

async function makeOnce(
  run: PlannedRun,
  worker: Worker,
  options: MakeRunOptions,
): Promise<Row | undefined> {
  const { keep, folder, runSecondsMax: secondsMax, coverage = false, signal } = options;
  const { plan } = run;
  const inFolder: Task = {
    mode: 'run',
    plan,
    secondsMax,
    ...(keep === 'none' ? {} : { outFolder: join(folder, campaignFiles.runs) }),
  };
  if (!traitsOf(plan.runtime).isVirtual || keep === 'all') {
    const outcome = await worker.run({ ...inFolder, coverage }, signal, options.onNote);
    return await kept(rowOf(run, outcome), outcome, options);
  }
  const outcome = await worker.run({ mode: 'simulate', plan, secondsMax, coverage }, signal);
  const row = rowOf(run, outcome);
  if (row === undefined || row.verdict === 'valid' || outcome.how !== 'judged') return row;
  if (keep === 'none') return row;
  const again = await worker.run(inFolder, signal);
  if (again.how === 'judged' && !again.verdict.interrupted && differs(outcome, again))
    return repeatedOtherwise(row, outcome, again, folder);
  return await kept(row, again, options);
}

/** Writes the report and keeps the run's folder, or removes the folder, as `--keep` says. */
async function kept(
  row: Row | undefined,
  outcome: TaskOutcome,
  { folder, keep, onNote }: MakeRunOptions,
): Promise<Row | undefined> {
  if (outcome.how !== 'judged' || outcome.folder === undefined) return row;
  if (row === undefined || (row.verdict === 'valid' && keep !== 'all')) {
    rmSync(outcome.folder, { recursive: true, force: true });
    return row;
  }
  try {
    writeGateFiles(outcome.folder);
    await renderReport(outcome.folder);
  } catch (thrown) {
    onNote(`the report of ${outcome.folder} could not be written: ${messageOf(thrown)}`);
  }
  return { ...row, folder: relative(folder, outcome.folder) };
}

/**
 * A check that ran out of time depends on the host, not on the seed, so it does not count as a
 * difference.
 */
const differs = (a: Judged, b: Judged): boolean =>
  verdictWords(a.verdict) !== verdictWords(b.verdict) &&
  ![a, b].some(({ verdict }) => verdict.reason === 'budget');

/**
 * The row of a run that was not deterministic. This is an error, because the results of other seeds
 * cannot be trusted either.
 */
function repeatedOtherwise(row: Row, first: Judged, again: Judged, folder: string): Row {
  const { kind: _, reason: __, failureKinds: ___, ...rest } = row;
  return {
    ...rest,
    verdict: 'error',
    errorCode: 'harness',
    summary: `the same plan came to ${verdictWords(first.verdict)} and then to ${verdictWords(again.verdict)}: ${first.verdict.summary}`,
    ...(again.folder === undefined ? {} : { folder: relative(folder, again.folder) }),
  };
}
