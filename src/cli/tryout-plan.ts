/**
 * Chooses the plan of a tryout: that of the command which the user runs next. The nodes then start
 * as they will under that command, with the same network, disks and clock tracer.
 */
import { allNemeses } from '../campaign/cells.ts';
import type { ResolvedConfig } from '../config/resolve.ts';
import { settingsFromConfig } from '../config/settings.ts';
import type { Plan } from '../core/model/plan.ts';
import { sweepName } from '../core/model/sweep.ts';
import { NothingToSweep } from '../run/sweeps/nothing-to-sweep.ts';
import { explorationPlan } from '../services/explore/run/plan.ts';
import type { Definitions } from '../run/plan/definitions.ts';
import { makePlan } from '../run/plan/plan.ts';

export interface TryoutPlan {
  readonly plan: Plan;
  /** The arguments of the dsp command that runs this plan. */
  readonly nextCommand: readonly string[];
}

/** Without configured faults the plan is a sweep. Throws the usage errors of `dsp test`. */
export function tryoutPlan(resolved: ResolvedConfig, definitions: Definitions): TryoutPlan {
  const { config, file, given } = resolved;
  const planWith = (nemesis: string[]): Plan =>
    makePlan(settingsFromConfig({ ...config, nemesis }, given), definitions);

  const hasOnlyTraffic = file?.traffic !== undefined && file.workloads === undefined;
  if (hasOnlyTraffic) {
    const exploration = { preemptions: 1, overrides: [], traffic: {} };
    return { plan: explorationPlan(resolved, exploration, definitions), nextCommand: ['explore'] };
  }
  // A sweep starts the nodes with all that the runs of `--nemesis all` need.
  const isAll = config.nemesis.includes(allNemeses);
  if (config.nemesis.length > 0 && !isAll)
    return { plan: planWith(config.nemesis), nextCommand: ['test'] };
  try {
    return { plan: planWith([sweepName]), nextCommand: [isAll ? 'test' : 'sweep'] };
  } catch (thrown) {
    if (!(thrown instanceof NothingToSweep)) throw thrown;
    return { plan: planWith([]), nextCommand: ['test'] };
  }
}
