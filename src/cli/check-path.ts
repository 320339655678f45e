/**
 * Judges one PATH of `dsp check`: by default a run's folder with the checkers of its own workload,
 * and a file with the linearizability checker.
 */
import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { dataError, DspError, usageError } from '../core/errors.ts';
import { present } from '../core/data/present.ts';
import { historyCandidatesIn } from '../store/formats/folders.ts';
import { standardInput } from '../store/formats/read-history.ts';
import {
  checkFileBy,
  errorRow,
  type CheckFileOptions,
  type CheckRow,
} from '../judge/check-files.ts';
import type { Judge } from '../judge/judge.ts';
import type { PlannedBudget } from '../run/verdict/judge.ts';
import { hasVerdict, runFiles, writeVerdict } from '../store/run-folder.ts';
import type { VerdictFile } from '../store/verdict-file.ts';
import { isRunFolder } from './find-run.ts';
import { resolveRunLink, readConsistently } from './finished-run.ts';
import { clusterFolder, clusterFolders } from '../store/cluster-folders.ts';

export interface CheckPathOptions extends Omit<CheckFileOptions, 'checker'> {
  readonly checker: string | undefined;
  /** The configuration file with user-defined checkers. */
  readonly config: string | undefined;
  /** Limits of the checkers. Those that are not given come from the run's plan. */
  readonly planned: Partial<PlannedBudget>;
}

/**
 * Returns an error row for an unreadable path; only errors that affect every path are thrown. All
 * paths share one `judge` process, because starting one is slow.
 */
export async function checkPath(
  judge: Judge,
  path: string,
  options: CheckPathOptions,
): Promise<CheckRow> {
  const checker = selectedChecker(options);
  if (!isDspFolder(path)) return checkFileBy(judge, path, { ...options, checker });
  if (options.rename !== undefined)
    throw usageError("--rename takes a history file, not a run's folder");
  // Resolve symlinks once, because `latest` may move to another run meanwhile.
  const folder = resolveRunLink(path);
  const { model, engine, consistency, keys } = options;
  const checkerFlags = [options.checker, options.options, model, engine, consistency, keys];
  try {
    // A folder without any checker flag is judged as its run was. With one, only its history is
    // checked, like a file. `readConsistently` fails if the run is still being written.
    if (checkerFlags.every((each) => each === undefined))
      return rowOf(path, await judgedRun(folder, options));
    return await readConsistently(folder, () =>
      checkHistories(judge, path, folder, { ...options, checker }),
    );
  } catch (thrown) {
    if (!(thrown instanceof DspError) || thrown.code !== 'data') throw thrown;
    return { ...errorRow(folder, thrown), file: path };
  }
}

const worstFirst = ['invalid', 'error', 'unknown', 'valid'];

/** A sweep may have a history for each of several clusters. The row is that of the worst. */
async function checkHistories(
  judge: Judge,
  path: string,
  folder: string,
  options: CheckFileOptions,
): Promise<CheckRow> {
  const rows: CheckRow[] = [];
  for (const [index, runFolder] of clusterFolders(folder).entries()) {
    const file = join(clusterFolder(path, index + 1), runFiles.history);
    rows.push(
      await checkFileBy(judge, file, { ...options, ...(isRunFolder(runFolder) && { runFolder }) }),
    );
  }
  return rows.toSorted((a, b) => worstFirst.indexOf(a.verdict) - worstFirst.indexOf(b.verdict))[0]!;
}

/** Judges a run's folder with the checkers of its own workload. */
async function judgedRun(folder: string, options: CheckPathOptions): Promise<VerdictFile> {
  if (!isRunFolder(folder))
    throw dataError(
      `${folder} is not a run's folder: it has no ${runFiles.plan}`,
      'to check a history file, name the file',
    );
  // Imported here, because a history file does not need it.
  const { judgeRun } = await import('../run/verdict/judge.ts');
  const verdict = await readConsistently(folder, () =>
    judgeRun(folder, { ...options.planned, config: options.config }),
  );
  // The verdict is missing only if the run was killed. An existing one is never overwritten.
  if (!hasVerdict(folder)) writeVerdict(folder, verdict);
  return verdict;
}

export const selectedChecker = ({ checker = 'linearizable' }: CheckPathOptions): string => checker;

/** False for `-`, the standard input, and for another tool's folder, which is read like a file. */
export const isDspFolder = (path: string): boolean =>
  path !== standardInput &&
  existsSync(path) &&
  statSync(path).isDirectory() &&
  !isOfOtherTool(path);

function isOfOtherTool(folder: string): boolean {
  if (isRunFolder(folder) || existsSync(join(folder, runFiles.history))) return false;
  try {
    return historyCandidatesIn(folder).length > 0;
  } catch {
    // Reading the folder later will report why it cannot be listed.
    return true;
  }
}

function rowOf(file: string, judged: VerdictFile): CheckRow {
  const { verdict, kind, summary, counts, durationSeconds, findings } = judged;
  const reason = judged.reason as CheckRow['reason'];
  return {
    file,
    verdict,
    ...present({ kind, reason }),
    summary,
    operations: counts.operations,
    problems: 0,
    checkMs: Math.round(durationSeconds.check * 1000),
    findings,
  };
}
