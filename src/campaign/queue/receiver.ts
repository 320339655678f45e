/**
 * The coordinator's handler for a finished batch: it records the rows, unpacks the run folders, and
 * returns the unfinished runs to the backlog.
 */
import { plannedRun } from '../campaign.ts';
import { adoptRun, withoutFolder } from '../foreign-run.ts';
import { campaignRowOf, type CampaignRow } from '../row.ts';
import type { CampaignWork } from '../run-campaign.ts';
import { messageOf } from '../../core/errors.ts';
import { traitsOf } from '../../core/model/runtime-traits.ts';
import { shortened } from '../../core/text/visible-text.ts';
import { unpackFolder } from './archive.ts';
import type { RunBacklog } from './backlog.ts';
import type { BatchResult } from './batch-queue.ts';
import { parseJobResult, type Batch, type FinishedRun } from './messages.ts';

export type BatchReceiver = (batch: Batch, result: BatchResult) => Promise<void>;

export function openReceiver(
  work: Pick<CampaignWork, 'campaign' | 'folder' | 'record' | 'onNote'>,
  backlog: RunBacklog,
  download: (archive: string) => Promise<Buffer>,
): BatchReceiver {
  const { campaign, onNote } = work;
  const workersWithErrors = new Set<string>();
  const record = (run: number, row: CampaignRow): void => {
    work.record(row);
    backlog.done(run, row.wallSeconds);
  };
  /**
   * Handles a failed batch. Each run is requeued alone (`isolate`). One that has already failed
   * alone gets an error row.
   */
  const fail = (batch: Batch, why: string): void => {
    const message = shortened(why, 500);
    onNote(`a batch failed: ${message}`);
    for (const run of batch)
      if (!backlog.isolate(run))
        record(
          run,
          campaignRowOf(plannedRun(campaign, run), { how: 'crashed', message, wallSeconds: 0 })!,
        );
  };
  /** Downloads and imports a run's folder. Returns undefined if the run was requeued instead. */
  const withFolder = async (
    run: number,
    { row, archive }: FinishedRun,
  ): Promise<CampaignRow | undefined> => {
    if (archive === undefined) return withoutFolder(row);
    const bytes = await download(archive);
    try {
      return await adoptRun(work.folder, row, (path) => unpackFolder(bytes, path));
    } catch (thrown) {
      // A simulated run is sure to reproduce its violation, so it is repeated once to get a folder.
      // Any other run keeps its row, without the folder.
      if (traitsOf(plannedRun(campaign, run).plan.runtime).isVirtual && backlog.isolate(run))
        return undefined;
      onNote(`the folder of ${row.cell} seed ${row.seed} is left out: ${messageOf(thrown)}`);
      return withoutFolder(row);
    }
  };
  return async (batch, result) => {
    if ('failure' in result) return fail(batch, result.failure);
    let parsed: ReturnType<typeof parseJobResult>;
    try {
      parsed = parseJobResult(result.returnValue, batch, campaign);
    } catch (thrown) {
      return fail(batch, messageOf(thrown));
    }
    const { worker, made } = parsed;
    backlog.giveBack(batch.filter((run) => !made.has(run)));
    for (const [run, each] of made) {
      const row = await withFolder(run, each);
      if (row !== undefined) record(run, row);
      if (row?.verdict !== 'error' || workersWithErrors.has(worker)) continue;
      // Rows do not record their machine, and the machine may be the cause.
      onNote(`first error on worker ${worker}: ${shortened(row.summary, 300)}`);
      workersWithErrors.add(worker);
    }
  };
}
