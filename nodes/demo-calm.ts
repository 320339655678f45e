/** The performance bounds that a demo system must keep in a run without faults (a "calm" run). */
import type { CalmBounds } from '../src/core/model/calm.ts';
import type { CalmContext, System } from '../src/core/seams/system.ts';
import { patternNamed, patternNames } from './patterns/registry.ts';

/**
 * Returns the default bounds, with the system's overrides. Returns undefined, so that no bound is
 * checked, unless the bounds are known to hold: in the simulator's virtual time, under a moderate
 * load, and with option values that campaigns (series of runs over many seeds) choose.
 */
export function demoCalm(
  system: Pick<System, 'name' | 'options' | 'varied' | 'rarePaths'>,
  { isVirtual, options, nodes, concurrency, rateOpsPerSec, workload }: CalmContext,
  overrides: CalmBounds = {},
): CalmBounds | undefined {
  // Whether a campaign may choose this value: the system lists it, or one of its patterns (the
  // distributed-systems techniques that it implements) sets it. A name with a dot, such as
  // `vanish.connections`, is not an option of the system, and is always accepted.
  const isCampaignValue = ([name, value]: readonly [string, string]): boolean =>
    name.includes('.') ||
    [system.varied, system.rarePaths].some((values) => values?.[name]?.includes(value)) ||
    patternNames
      .map((each) => patternNamed(each)!)
      .some((pattern) => pattern.system === system.name && pattern.options?.[name] === value);
  const isModerate = nodes <= 7 && concurrency <= 14 && rateOpsPerSec > 0 && rateOpsPerSec <= 100;
  if (!isVirtual || !isModerate || !Object.entries(options).every(isCampaignValue))
    return undefined;
  return {
    responseMsMax: 700,
    // The workload `snapshot` asks for discarded snapshots too, so its failures are not limited.
    ...(workload !== 'snapshot' && { failureShareMax: 0.02 }),
    // With `move-every-ms` the nodes keep moving partitions, so the cluster is never idle.
    ...(!('move-every-ms' in options) && { idleMessagesPerSecondMax: 30 * nodes ** 2 }),
    ...overrides,
  };
}
