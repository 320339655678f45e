/**
 * Runs the shards of a sweep on the workers of a queue. They travel as a campaign with one seed and
 * a cell for each shard, so admission, lost workers and the transfer of folders work as for any.
 */
import { join } from 'node:path';
import { DspError, environmentError, usageError } from '../../core/errors.ts';
import type { Plan } from '../../core/model/plan.ts';
import { searchPartOf } from '../../core/model/search-part.ts';
import { shortened } from '../../core/text/visible-text.ts';
import { versions } from '../../run/versions.ts';
import { temporaryFolder } from '../../runtimes/leftovers/temporary-folder.ts';
import { type CampaignSpec, runNumberOf, runNumbers } from '../campaign.ts';
import { coordinate, type QueueCoordinatorOptions } from '../queue/coordinator.ts';
import type { CampaignRow } from '../row.ts';
import type { CampaignWork } from '../run-campaign.ts';
import { type ShardFolders, shardLabel, shardSecondsMax, type ShardWork } from './shard-source.ts';

export async function queuedShards(
  plans: readonly Plan[],
  work: ShardWork,
  queue: QueueCoordinatorOptions,
): Promise<ShardFolders> {
  using resources = new DisposableStack();
  const { path } = resources.use(temporaryFolder());
  const campaign = campaignOf(plans);
  const refused = new AbortController();
  const judged = new Map<Plan, string>();
  const errors: DspError[] = [];

  function record(row: CampaignRow): void {
    const plan = plans[runNumberOf(campaign, row)!]!;
    const summary = shortened(row.summary, 1000);
    if (row.folder !== undefined) {
      judged.set(plan, join(path, row.folder));
      return work.onEnd(plan, row.verdict);
    }
    if (row.errorCode === 'usage') return refused.abort(usageError(`--queue: ${summary}`));
    work.onEnd(plan, `lost (${summary})`);
    // A missing shard is only `unknown`, which `--fail-on` may let pass.
    if (row.verdict === 'invalid')
      errors.push(
        environmentError(
          `${row.cell} is invalid, but its folder did not arrive: ${summary}`,
          row.replay,
        ),
      );
  }

  const campaignWork: CampaignWork = {
    campaign,
    folder: path,
    missing: runNumbers(campaign),
    missingCount: plans.length,
    record,
    onNote: work.onNote,
    onActive: () => {},
    signal: work.signal,
    stopNow: work.stopNow,
    stopStarting: AbortSignal.any([work.signal, refused.signal]),
  };
  try {
    await coordinate(campaignWork, { ...queue, sweep: work.settings });
  } catch (thrown) {
    if (!(thrown instanceof DspError)) throw thrown;
    errors.push(thrown);
  }
  refused.signal.throwIfAborted();
  const kept = resources.move();
  const folders = plans.flatMap((plan) => judged.get(plan) ?? []);
  const folderOf = (plan: Plan): string | undefined => judged.get(plan);
  return { folders, folderOf, errors, [Symbol.dispose]: () => kept.dispose() };
}

const campaignOf = (plans: readonly Plan[]): CampaignSpec => ({
  format: 'dsp-campaign',
  version: 1,
  dsp: versions().dsp,
  cells: plans.map((plan, index) => ({
    name: searchPartOf(plan) ? `run ${index + 1} of the search` : shardLabel(plan),
    plan,
  })),
  seeds: { first: plans[0]!.seed, count: 1 },
  keep: 'all',
  runSecondsMax: shardSecondsMax,
});
