/**
 * Builds the plan of `dsp explore`, the complete description of its run, from a configuration that
 * also serves `dsp test`. Settings that do not apply to an exploration are replaced.
 */
import type { ResolvedConfig } from '../../../config/resolve.ts';
import { settingsFromConfig } from '../../../config/settings.ts';
import { usageError } from '../../../core/errors.ts';
import type { Plan, PlannedExploration } from '../../../core/model/plan.ts';
import { traitsOf } from '../../../core/model/runtime-traits.ts';
import { trafficWorkloadName } from '../../../core/model/traffic.ts';
import { simOptions } from '../../../simulator/options.ts';
import type { Definitions } from '../../../run/plan/definitions.ts';
import { makePlan } from '../../../run/plan/plan.ts';

/** Throws a usage error for what cannot be explored. */
export function explorationPlan(
  { config, file, given }: ResolvedConfig,
  explore: PlannedExploration,
  definitions: Definitions,
): Plan {
  if (file === undefined)
    throw usageError(
      'dsp explore needs a service and its requests, and this folder has no dsp.config.ts',
      'dsp init writes one, and --config names one elsewhere',
    );
  // An exploration needs real processes. If only the file chose the simulator, that choice is
  // replaced, and the file's simulator options are dropped. An explicit flag stays, and is refused
  // later.
  const isSimulatedByFile =
    traitsOf(config.runtime).isVirtual && !explore.overrides.includes('runtime');
  const options = Object.entries(config.option).filter(
    ([name]) => !(name in simOptions && given.options?.includes(name)),
  );
  const applicable = {
    ...config,
    ...(explore.traffic && { workload: trafficWorkloadName }),
    runtime: isSimulatedByFile ? 'process' : config.runtime,
    option: Object.fromEntries(options),
    // An exploration injects its own failures, and has at most two requests in flight.
    nemesis: [],
    concurrency: 2,
    // Shards must send the same requests.
    seed: config.seed ?? '1',
    timeLimit: explore.timeLimitSeconds ?? config.timeLimit,
    // This one limit also bounds how long the service may take to recover.
    operationTimeoutMs: Math.max(
      config.operationTimeoutMs,
      Math.ceil(config.recoveryBoundSeconds * 1000),
    ),
  };
  return makePlan({ ...settingsFromConfig(applicable, given), explore }, definitions);
}
