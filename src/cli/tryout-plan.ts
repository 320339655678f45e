/**
 * Chooses the plan of a tryout: that of the command which the user runs next. The nodes then start
 * as they will under that command, with the same network, disks and clock tracer.
 */
import { allNemeses } from '../campaign/cells.ts';
import type { ResolvedConfig } from '../config/resolve.ts';
import { settingsFromConfig } from '../config/settings.ts';
import { sweepCommand } from '../core/model/command-load.ts';
import type { Plan } from '../core/model/plan.ts';
import { hasExternalRoles } from '../core/model/roles.ts';
import { traitsOf } from '../core/model/runtime-traits.ts';
import { sweepName } from '../core/model/sweep.ts';
import { NothingToSweep } from '../run/sweeps/nothing-to-sweep.ts';
import { explorationPlan } from '../services/explore/run/plan.ts';
import type { Definitions } from '../run/plan/definitions.ts';
import { makePlan } from '../run/plan/plan.ts';

export interface TryoutPlan {
  readonly plan: Plan;
  /** The arguments of the dsp command that runs this plan. */
  readonly nextCommand: readonly string[];
  /** What the user must add after its flags. */
  readonly nextEnding?: string;
}

/** Without configured faults the plan is a sweep. Throws the usage errors of `dsp test`. */
export function tryoutPlan(resolved: ResolvedConfig, definitions: Definitions): TryoutPlan {
  const { config, file, given } = resolved;
  const planWith = (nemesis: string[], option = config.option): Plan =>
    makePlan(settingsFromConfig({ ...config, nemesis, option }, given), definitions);

  const hasOnlyTraffic = file?.traffic !== undefined && file.workloads === undefined;
  if (hasOnlyTraffic) {
    const exploration = { preemptions: 1, overrides: [], traffic: {} };
    return { plan: explorationPlan(resolved, exploration, definitions), nextCommand: ['explore'] };
  }
  // A tryout never runs the command, so any program can stand in for it.
  if (!(sweepCommand in config.option) && needsCommand(resolved, definitions))
    return {
      plan: planWith([sweepName], { ...config.option, [sweepCommand]: 'true' }),
      nextCommand: ['sweep'],
      nextEnding: ' -- COMMAND',
    };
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

/** Whether the system has no client, and a command could be its load. */
function needsCommand({ config, file }: ResolvedConfig, { systems }: Definitions): boolean {
  const system = systems[config.system];
  if (system === undefined || system.offers.length > 0 || file?.workloads !== undefined)
    return false;
  return !traitsOf(config.runtime).isVirtual && !hasExternalRoles(system);
}
