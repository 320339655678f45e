/**
 * Cuts the runs that have no row into batches, and takes back those that were not made. Each run is
 * in one place at a time: not yet reached, in one open batch, taken back, or done.
 */
import { batchRunsMax, type Batch } from './messages.ts';

export interface Backlog {
  /** Runs that are not done. */
  left(): number;
  /** Undefined if all runs are in open batches. `among` is how many batches are open at a time. */
  take(among: number): Batch | undefined;
  done(run: number, seconds: number): void;
  giveBack(runs: Batch): void;
  /**
   * Takes back a run of a failed batch, to be tried alone: one run that kills its workers must not
   * fail the others. False if it has failed alone too.
   */
  isolate(run: number): boolean;
}

/** Long enough that the queue costs little, short enough that a lost batch does too. */
const batchSeconds = 2;

export function openBacklog(missing: Iterator<number>, count: number): Backlog {
  const back: number[] = [];
  const alone: number[] = [];
  const isolated = new Set<number>();
  let left = count;
  let runSeconds: number | undefined;
  return {
    left: () => left,
    take(among) {
      if (alone.length > 0) return [alone.shift()!];
      // Batches shrink towards the end, so that all workers finish together.
      const size = Math.min(batchRunsMax, batchSeconds / (runSeconds ?? Infinity), left / among);
      const runs: number[] = [];
      do {
        const run = back.shift() ?? (missing.next().value as number | undefined);
        if (run === undefined) break;
        runs.push(run);
      } while (runs.length + 1 <= size);
      return runs.length === 0 ? undefined : runs;
    },
    done(run, seconds) {
      left -= 1;
      isolated.delete(run);
      runSeconds = 0.9 * (runSeconds ?? seconds) + 0.1 * seconds;
    },
    giveBack(runs) {
      for (const run of runs) (isolated.has(run) ? alone : back).push(run);
    },
    isolate(run) {
      if (isolated.has(run)) return false;
      isolated.add(run);
      alone.push(run);
      return true;
    },
  };
}
