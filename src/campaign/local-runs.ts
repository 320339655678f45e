/**
 * Executes a campaign's runs on this machine. If a worker process crashes or hangs, the run's row
 * gets the verdict `error`, and a new worker takes the next run.
 */
import { openWorker, type Worker } from './workers/worker.ts';
import { traitsOf } from '../core/model/runtime-traits.ts';
import { plannedRun, type CampaignSpec } from './campaign.ts';
import { executeRun } from './execute-run.ts';
import { workThrough } from './pool.ts';
import type { RowSource } from './run-campaign.ts';
import { memoryMegabytesOf } from './runtime.ts';

/** Returns a source of rows that executes the campaign's missing runs on this many workers. */
export const localRuns =
  (workers: number): RowSource =>
  ({ campaign, missing, record, stopStarting, ...options }) => {
    const { stopNow } = options;
    const perform = async (run: number, worker: Worker): Promise<void> => {
      const row = await executeRun(plannedRun(campaign, run), worker, { ...campaign, ...options });
      // A worker that was stopped on purpose looks like a crash, so its row is dropped.
      if (row !== undefined && !stopNow.aborted) record(row);
    };
    const open = (): Worker => openWorkerFor(campaign, workers > 1);
    return workThrough(missing, perform, { workers, open, signal: stopStarting, stopNow });
  };

/**
 * Opens a worker with enough memory for every cell. Only simulated nodes run inside the worker, so
 * only they need it to count coverage.
 */
export const openWorkerFor = ({ cells, coverage }: CampaignSpec, sharesHost: boolean): Worker =>
  openWorker({
    sharesHost,
    countsCoverage: coverage === true && traitsOf(cells[0]!.plan.runtime).isVirtual,
    memoryMegabytes: Math.max(...cells.map(({ plan }) => memoryMegabytesOf(plan))),
  });
