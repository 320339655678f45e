/** Runs the selected trials that have no saved result yet. */
import { Worker } from 'node:worker_threads';
import { execa } from 'execa';
import { isBuildCurrent } from '../../src/cli/build-stamp.ts';
import { missingPrograms } from '../../src/cli/init/programs.ts';
import { Board } from './board.ts';
import { type Pair, repository } from './pair.ts';
import type { Result } from './results.ts';
import { evidenceFolder } from './run-trial.ts';
import { isRight } from './score.ts';
import { type Selection, trialName, trialsOf } from './selection.ts';
import { Workspace } from './workspace.ts';

export interface BoardContext {
  readonly checkout: string;
  readonly out: string;
  readonly signal: AbortSignal;
}

/** Returns the selection's saved and new results. Interrupted trials have none. */
export async function runBoard(
  selection: Selection,
  { checkout, out, signal }: BoardContext,
): Promise<Result[]> {
  const { pairs, jobs, busyLoops } = selection;
  for (const pair of pairs) requirePrograms(pair);
  await requireBuild(checkout);
  using workspace = new Workspace();
  const board = new Board({ pairs, workspace, checkout, out, jobs });
  const trials = trialsOf(selection);
  const { done, waiting, changedPairs } = board.progressOf(trials);
  for (const name of changedPairs) console.error(`${name} has changed, so it runs again`);
  console.error(`${done.length} of ${trials.length} results are saved in ${out}`);

  const needed = pairs.filter(({ name }) => waiting.some(({ pair }) => pair === name));
  for (const pair of needed) board.copy(pair);
  for (const pair of needed) if (!signal.aborted) await board.build(pair);

  await using loops = new AsyncDisposableStack();
  for (let count = 0; count < busyLoops; count++)
    loops.use(new Worker('for (;;);', { eval: true }));

  const results = [...done];
  // The jobs share one iterator, so each trial is taken once.
  const queue = waiting.values();
  const work = async (): Promise<void> => {
    for (const trial of queue) {
      if (signal.aborted) return;
      const result = await board.resultOf(trial, signal);
      if (result === undefined) continue;
      results.push(result);
      console.error(`[${results.length}/${trials.length}] ${describeResult(result, out)}`);
    }
  };
  // The workspace must outlive every run, even if one job throws.
  for (const job of await Promise.allSettled(Array.from({ length: jobs }, work)))
    if (job.status === 'rejected') throw job.reason;
  return results;
}

export function requirePrograms({ name, needs }: Pair): void {
  const missing = missingPrograms(needs);
  if (missing.length > 0)
    throw new Error(`${name} needs ${missing.join(', ')}: install that, or select other pairs`);
}

export async function requireBuild(checkout: string): Promise<void> {
  if (isBuildCurrent(checkout)) return;
  if (checkout !== repository)
    throw new Error(`${checkout} has no current build: run npm run build there`);
  await execa('npm', ['run', '--silent', 'build'], { cwd: repository });
}

function describeResult(result: Result, out: string): string {
  const line = `${trialName(result)}: ${result.outcome} in ${result.seconds.toFixed(0)} s`;
  return isRight(result)
    ? line
    : `${line}\n    ${result.summary}\n    ${evidenceFolder(out, result.run)}`;
}
