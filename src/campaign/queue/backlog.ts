/**
 * The coordinator's backlog: splits the runs that have no row yet into batches, and requeues the
 * runs that a batch did not finish. At any time a run is in exactly one state: not yet handed out,
 * in one open batch, requeued, or done.
 */
import { batchRunsMax, type Batch } from './messages.ts';

export interface RunBacklog {
  /** The number of runs that are not done. */
  left(): number;
  /** The next batch, or undefined if none is left. `openBatches` is how many are open at a time. */
  take(openBatches: number): Batch | undefined;
  done(run: number, seconds: number): void;
  /** Requeues runs that were handed out but not executed. */
  giveBack(runs: Batch): void;
  /**
   * Requeues a run of a failed batch as a batch of one, so that a run which kills its workers
   * cannot fail the others. Returns false if it has already failed alone.
   */
  isolate(run: number): boolean;
}

/**
 * The target duration: long enough to amortise the queue's overhead, short enough to lose little.
 */
const batchSeconds = 2;

/** `missing` yields the numbers of the runs without a row, and `count` is how many there are. */
export function openBacklog(missing: Iterator<number>, count: number): RunBacklog {
  const requeued: number[] = [];
  // The isolated runs that wait for a batch, and all isolated runs that are not done.
  const requeuedAlone: number[] = [];
  const isolated = new Set<number>();
  let left = count;
  // A moving average of the duration of a run.
  let runSeconds: number | undefined;
  return {
    left: () => left,
    take(openBatches) {
      if (requeuedAlone.length > 0) return [requeuedAlone.shift()!];
      // A batch has at least one run, and only one until a duration is known. Batches shrink
      // towards the end, so that all workers finish together.
      const size = Math.min(
        batchRunsMax,
        batchSeconds / (runSeconds ?? Infinity),
        left / openBatches,
      );
      const runs: number[] = [];
      do {
        const run = requeued.shift() ?? (missing.next().value as number | undefined);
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
      for (const run of runs) (isolated.has(run) ? requeuedAlone : requeued).push(run);
    },
    isolate(run) {
      if (isolated.has(run)) return false;
      isolated.add(run);
      requeuedAlone.push(run);
      return true;
    },
  };
}
