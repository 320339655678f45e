/** The performance bounds that a demo system must keep in a run without faults (a "calm" run). */
import type { CalmBounds } from '../src/core/model/calm.ts';
import type { CalmContext, System } from '../src/core/seams/system.ts';
import { patternNamed, patternNames } from './patterns/registry.ts';

/**
 * Returns the default bounds, with the system's overrides. Returns undefined unless the bounds are
 * known to hold: in virtual time, under a moderate load, and with option values that campaigns
 * draw.
 */
export function demoCalm(
  system: Pick<System, 'name' | 'options' | 'varied' | 'rarePaths'>,
  { isVirtual, options, nodes, concurrency, rateOpsPerSec, workload }: CalmContext,
  overrides: CalmBounds = {},
): CalmBounds | undefined {
  const isDrawn = ([name, value]: readonly [string, string]): boolean =>
    name.includes('.') ||
    [system.varied, system.rarePaths].some((values) => values?.[name]?.includes(value)) ||
    patternNames
      .map((each) => patternNamed(each)!)
      .some((pattern) => pattern.system === system.name && pattern.options?.[name] === value);
  const isModerate = nodes <= 7 && concurrency <= 14 && rateOpsPerSec > 0 && rateOpsPerSec <= 100;
  if (!isVirtual || !isModerate || !Object.entries(options).every(isDrawn)) return undefined;
  return {
    responseMsMax: 700,
    // This workload also asks for snapshots that have been discarded.
    ...(workload !== 'snapshot' && { failureShareMax: 0.02 }),
    ...(!('move-every-ms' in options) && { idleMessagesPerSecondMax: 30 * nodes ** 2 }),
    ...overrides,
  };
}
