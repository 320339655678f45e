/**
 * The results of one build of dsp in one folder. `npm run bench:verdicts` and the tests of the
 * pairs both measure through it, so either can resume or print what the other has saved.
 */
import { availableParallelism } from 'node:os';
import { digestOfPair, twinKeyOf } from './pair-files.ts';
import type { Pair } from './pair.ts';
import { type Progress, progressOf, readResults, type Result, saveResult } from './results.ts';
import { runTrial } from './run-trial.ts';
import { type Trial, trialName } from './selection.ts';
import type { Workspace } from './workspace.ts';

export interface BoardOptions {
  readonly pairs: readonly Pair[];
  readonly workspace: Workspace;
  /** A built checkout of dsp. */
  readonly checkout: string;
  readonly out: string;
  /** How many trials the caller runs at a time. It is recorded with each result. */
  readonly jobs: number;
}

export class Board {
  readonly #options: BoardOptions;
  readonly #dspDigest: string;
  readonly #pairDigests: ReadonlyMap<string, string>;
  readonly #copied = new Set<string>();
  readonly #builds = new Map<string, Promise<void>>();
  /** Saved and running trials, by `#runKeyOf`. */
  readonly #runs = new Map<string, Promise<Result | undefined>>();

  /** Throws if the folder has the results of other sources of dsp. */
  constructor(options: BoardOptions) {
    this.#options = options;
    this.#dspDigest = options.workspace.installDsp(options.checkout);
    this.#pairDigests = new Map(options.pairs.map((pair) => [pair.name, digestOfPair(pair)]));
    for (const result of this.progressOf(readResults(options.out)).done)
      this.#runs.set(this.#runKeyOf(result), Promise.resolve(result));
  }

  progressOf(trials: readonly Trial[]): Progress {
    return progressOf(trials, readResults(this.#options.out), this.#dspDigest, this.#pairDigests);
  }

  /** Runs the trial unless it has a result, right or wrong. An interrupted run has none. */
  async resultOf(trial: Trial, signal: AbortSignal): Promise<Result | undefined> {
    const [saved] = this.progressOf([trial]).done;
    if (saved !== undefined) return saved;
    const key = this.#runKeyOf(trial);
    if (!this.#runs.has(key)) this.#runs.set(key, this.#run(trial, signal));
    const run = await this.#runs.get(key);
    if (run === undefined) return undefined;
    const result = { ...run, pair: trial.pair, pairDigest: this.#pairDigests.get(trial.pair)! };
    saveResult(this.#options.out, result);
    return result;
  }

  /** Copies the pair into the workspace, once. Later edits do not reach its runs. */
  copy(pair: Pair): void {
    if (!this.#copied.has(pair.name)) this.#options.workspace.copy(pair);
    this.#copied.add(pair.name);
  }

  build(pair: Pair): Promise<void> {
    this.copy(pair);
    if (!this.#builds.has(pair.name))
      this.#builds.set(pair.name, this.#options.workspace.build(pair));
    return this.#builds.get(pair.name)!;
  }

  async #run(trial: Trial, signal: AbortSignal): Promise<Result | undefined> {
    const { workspace, out, jobs } = this.#options;
    const pair = this.#pairOf(trial);
    await this.build(pair);
    const measurement = await runTrial(pair, trial, { workspace, out, signal });
    if (measurement === undefined) return undefined;
    return {
      ...trial,
      ...measurement,
      run: trialName(trial),
      jobs,
      cores: availableParallelism(),
      dspDigest: this.#dspDigest,
      pairDigest: this.#pairDigests.get(pair.name)!,
    };
  }

  /** Trials with the same key share one run. */
  #runKeyOf(trial: Trial): string {
    if (trial.side === 'broken') return trialName(trial);
    return trialName({ ...trial, pair: twinKeyOf(this.#pairOf(trial), trial.form) });
  }

  #pairOf(trial: Trial): Pair {
    return this.#options.pairs.find(({ name }) => name === trial.pair)!;
  }
}
