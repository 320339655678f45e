/** Builds the plan of an exploration from a configuration that also serves `dsp test`. */
import type { ResolvedConfig } from '../../config/resolve.ts';
import { settingsFromConfig } from '../../config/settings.ts';
import { usageError } from '../../core/errors.ts';
import type { Plan, PlannedExploration } from '../../core/model/plan.ts';
import { traitsOf } from '../../core/model/runtime-traits.ts';
import { simOptions } from '../../simulator/options.ts';
import type { Definitions } from '../plan/definitions.ts';
import { makePlan } from '../plan/plan.ts';

/** Throws a usage error for what cannot be explored. */
export function explorationPlan(
  { config, file, given }: ResolvedConfig,
  explore: PlannedExploration,
  definitions: Definitions,
): Plan {
  if (file === undefined)
    throw usageError(
      'dsp explore needs a service and its actions, and this folder has no dsp.config.ts',
      'dsp init writes one, and --config names one elsewhere',
    );
  const isSimulatedByFile =
    traitsOf(config.runtime).isVirtual && !explore.overrides.includes('runtime');
  const options = Object.entries(config.option).filter(
    ([name]) => !(name in simOptions && given.options?.includes(name)),
  );
  const applicable = {
    ...config,
    runtime: isSimulatedByFile ? 'process' : config.runtime,
    option: Object.fromEntries(options),
    nemesis: [],
    concurrency: 2,
    // Shards must send the same requests.
    seed: config.seed ?? '1',
    timeLimit: explore.timeLimitSeconds ?? config.timeLimit,
    operationTimeoutMs: Math.max(
      config.operationTimeoutMs,
      Math.ceil(config.recoveryBoundSeconds * 1000),
    ),
  };
  return makePlan({ ...settingsFromConfig(applicable, given), explore }, definitions);
}
