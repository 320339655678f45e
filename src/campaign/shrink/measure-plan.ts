/** Measures how often a shrunk plan fails on real nodes, where no scenario can express it. */
import { join } from 'node:path';
import type { Plan } from '../../core/model/plan.ts';
import { temporaryFolder } from '../../runtimes/leftovers/temporary-folder.ts';
import { ClusterPool } from './cluster-pool.ts';
import { type MeasuredRate, rateAmong, sampleSizes } from './rate.ts';
import { failsAs, type TargetFailure } from './same-failure.ts';

export async function measurePlan(
  plan: Plan,
  failure: TargetFailure,
  jobs: number | undefined,
  signal: AbortSignal,
): Promise<MeasuredRate> {
  using scratch = temporaryFolder();
  // A service may use an outside database, which two runs would share unnoticed.
  await using pool = new ClusterPool(jobs ?? 1);
  const runs = Array.from({ length: sampleSizes.small }, async (_, index) => {
    const outcome = await pool.run(plan, join(scratch.path, String(index)), signal);
    return outcome && outcome.how === 'judged' && failsAs(failure, outcome.verdict);
  });
  return rateAmong(await Promise.all(runs));
}
