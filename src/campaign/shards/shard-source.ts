/** What runs the shards of one sweep: the jobs of this machine, or the workers of a queue. */
import type { DspError } from '../../core/errors.ts';
import type { Plan } from '../../core/model/plan.ts';
import { type Shard, shardName, shardOf, splitShard, sweepShard } from '../../core/model/shard.ts';
import type { ShardEvent, ShardSettings } from '../workers/task.ts';

/** Rejects with a usage error if the clusters cannot share a host. No result counts then. */
export type ShardSource = (plans: readonly Plan[], work: ShardWork) => Promise<ShardFolders>;

export interface ShardWork {
  readonly settings: ShardSettings;
  readonly outFolder: string;
  readonly onEvent: (plan: Plan, event: ShardEvent) => void;
  /** `outcome` is the shard's verdict, or why it has none. */
  readonly onEnd: (plan: Plan, outcome: string) => void;
  readonly onNote: (line: string) => void;
  /** Aborts to heal, judge and end the shards in progress. */
  readonly signal: AbortSignal;
  /** Aborts to end at once. */
  readonly stopNow: AbortSignal;
}

/** The folders may be temporary, and last until this is disposed of. */
export interface ShardFolders extends Disposable {
  /** Those of the shards that were judged, in the order of the plans. */
  readonly folders: readonly string[];
  /** Present if the source may lose some of them. */
  readonly folderOf?: (plan: Plan) => string | undefined;
  /** Errors that no folder records. They fail the command under any `--fail-on`. */
  readonly errors: readonly DspError[];
  /** Present if the host's load has decided it. */
  readonly concurrency?: Concurrency;
}

export interface Concurrency {
  /** The clusters that have shared the steps, without those of further workloads. */
  readonly jobs: number;
  readonly mostAtOnce: number;
  /** Why the clusters cannot share a host. */
  readonly whyAlone: string | undefined;
}

/** A sweep has no time limit as a whole, because each of its waits has one. */
export const shardSecondsMax = 7 * 86_400;

export function splitPlan(plan: Plan, parts: number): Plan[] {
  const planOf = (shard: Shard): Plan => ({
    ...plan,
    options: { ...plan.options, [sweepShard]: shardName(shard) },
  });
  return splitShard(shardOf(plan) ?? { index: 1, of: 1 }, parts).map(planOf);
}

export function shardLabel({ options, sweep, workload }: Plan): string {
  if (sweep?.isFurther) return `workload ${workload}`;
  return sweep?.job ? `job ${sweep.job.index}` : `shard ${options[sweepShard]}`;
}
