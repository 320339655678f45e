/** Records in a shard's verdict what only the merge of all shards can judge. */
import { fields } from '../../core/data/fields.ts';
import { namesIn } from '../../core/faults/fault-aim.ts';
import { notTested } from '../../core/findings/effect-notes.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import type { Entry } from '../../core/history/entry.ts';
import { sweepMarks } from '../../core/history/sweep-spans.ts';
import type { Plan } from '../../core/model/plan.ts';
import { jobOf, shardName, shardOf, type ShardResult } from '../../core/model/shard.ts';

/** Undefined for a whole sweep, and for a shard that did not get to divide its steps. */
export function shardResultOf(plan: Plan, marks: readonly Entry[]): ShardResult | undefined {
  const shard = shardOf(plan);
  const divided = sweepMarks(marks, 'sweep-planned')[0]?.shard;
  if (shard === undefined || divided === undefined) return undefined;
  const { own, elsewhere } = fields(divided);
  const ceded = cededIn(marks);
  return {
    ...shard,
    own: namesIn(own).filter((id) => !ceded.includes(id)),
    elsewhere: [...namesIn(elsewhere), ...ceded],
  };
}

/** The ids of the planned steps that a job has left to others. */
export const cededIn = (marks: readonly Entry[]): string[] =>
  sweepMarks(marks, 'sweep-ceded').flatMap(({ steps }) => namesIn(steps));

/** The title of the note that a merge drops. */
export const otherShards = 'other shards';

export const otherShardsNote = (plan: Plan): Finding => ({
  type: notTested,
  title: otherShards,
  kind: 'note',
  summary: jobOf(plan)
    ? 'the steps that other clusters of this sweep have taken'
    : `the steps of other shards: this run is only shard ${shardName(shardOf(plan)!)}, and dsp merge judges the whole sweep`,
  entries: [],
});
