/** Runs all shards of a sweep at once on this machine, as `--jobs` asks. */
import type { ShardSource } from './shard-source.ts';
import { ShardWorkers } from './shard-workers.ts';

export const localShards: ShardSource = async (plans, work) => {
  const workers = new ShardWorkers(work);
  await Promise.all(plans.map((plan) => workers.run(plan)));
  return workers.result();
};
