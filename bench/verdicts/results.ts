/**
 * Saved results, one file for each finished trial. Each names the code that produced it, so that a
 * resumed board never counts the results of another dsp, or of an edited pair.
 */
import { globSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Outcome } from './score.ts';
import { type Trial, trialName } from './selection.ts';

export interface Result extends Trial {
  readonly outcome: Outcome;
  readonly seconds: number;
  readonly summary: string;
  /** The name of the trial that ran. For a shared twin, it may belong to another pair. */
  readonly run: string;
  /** How many runs were made at a time, and on how many cores. */
  readonly jobs: number;
  readonly cores: number;
  readonly dspDigest: string;
  readonly pairDigest: string;
}

export interface Progress {
  readonly done: readonly Result[];
  readonly waiting: readonly Trial[];
  /** The pairs that run again because they have changed. */
  readonly changedPairs: readonly string[];
}

/** The rename is atomic, so a killed board leaves no partial result. */
export function saveResult(out: string, result: Result): void {
  mkdirSync(join(out, 'trials'), { recursive: true });
  const path = join(out, 'trials', trialName(result));
  writeFileSync(`${path}.partial`, `${JSON.stringify(result)}\n`);
  renameSync(`${path}.partial`, `${path}.json`);
}

export const readResults = (out: string): Result[] =>
  globSync('trials/*.json', { cwd: out })
    .toSorted()
    .map((path) => JSON.parse(readFileSync(join(out, path), 'utf8')) as Result);

/** A wrong result is never repeated: resuming must not improve the score. */
export function progressOf(
  trials: readonly Trial[],
  saved: readonly Result[],
  dspDigest: string,
  pairDigests: ReadonlyMap<string, string>,
): Progress {
  if (saved.some((result) => result.dspDigest !== dspDigest))
    throw new Error('the saved results are from other sources of dsp: choose a new folder');
  const selected = new Set(trials.map(trialName));
  const { done = [], outdated = [] } = Object.groupBy(
    saved.filter((result) => selected.has(trialName(result))),
    ({ pair, pairDigest }) => (pairDigest === pairDigests.get(pair) ? 'done' : 'outdated'),
  );
  const doneNames = new Set(done.map(trialName));
  return {
    done,
    waiting: trials.filter((trial) => !doneNames.has(trialName(trial))),
    changedPairs: [...new Set(outdated.map(({ pair }) => pair))],
  };
}
