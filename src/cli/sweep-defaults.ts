/**
 * Tells `--dry-run` which values of a plan a sweep replaces. The plan keeps those of `dsp test`,
 * because any other value would count as set by the user.
 */
import { derivesSetting, modeNameOf } from '../core/model/mode-traits.ts';
import { hasFixedBound, patienceSeconds, type Plan } from '../core/model/plan.ts';
import { derivedSettings, type DerivedSetting } from '../core/model/sweep.ts';

/** Empty for other runs, and if the user has set them all. */
export function sweepDefaultLines(plan: Plan): string[] {
  if (modeNameOf(plan) !== 'sweep') return [];
  const derived: Record<DerivedSetting, string> = {
    concurrency: 'automatic',
    rateOpsPerSec: 'automatic',
    operationTimeoutMs: `${plan.operationTimeoutMs}; automatic for a service`,
    timeLimitSeconds: 'none',
  };
  const bound = `${patienceSeconds}, with a warning after ${plan.recoveryBoundSeconds}`;
  const rows = Object.values(derivedSettings)
    .filter((name) => derivesSetting(plan, name))
    .map((name): [string, string] => [name, derived[name]]);
  if (!hasFixedBound(plan)) rows.push(['recoveryBoundSeconds', bound]);
  if (rows.length === 0) return [];
  const width = Math.max(...rows.map(([name]) => name.length));
  return [
    "The sweep's own defaults, which replace the values in the plan:",
    ...rows.map(([name, value]) => `  ${name.padEnd(width)}  ${value}`),
  ];
}
