/** Selects one shard's part of a service's sweep, whose steps do not depend on each other. */
import type { Shard, ShardSteps } from '../../core/model/shard.ts';
import type { SweepStep } from '../../core/model/sweep.ts';
import { divideWork, type WorkEstimate } from '../../run/shards/division.ts';

interface TimedStep {
  readonly step: SweepStep;
  /** How long its fault lasts. */
  readonly seconds: number;
}

/** The recovery and the checks after a fault. */
const afterFaultSeconds = 3;

/**
 * `possible` must follow from the plan alone. Either all steps of a link come up or none, so each
 * link's are spread over the shards separately.
 */
export function serviceShareOf(
  { index, of }: Shard,
  planned: readonly TimedStep[],
  possible: readonly TimedStep[],
): ShardSteps {
  const byLink = Map.groupBy(possible, ({ step }) =>
    step.target.includes('→') ? step.target : '',
  );
  const tiers = Array.from(byLink.values(), (steps) => steps.map(workOf));
  const ownerOf = divideWork(tiers, of);
  const ids = planned.map(({ step }) => step.id);
  return {
    own: ids.filter((id) => ownerOf(id) === index),
    elsewhere: ids.filter((id) => ownerOf(id) !== index),
  };
}

const workOf = ({ step, seconds }: TimedStep): WorkEstimate => ({
  bundle: step.id,
  seconds: seconds + afterFaultSeconds,
});
