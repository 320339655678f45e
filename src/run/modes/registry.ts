/** The modes of a run, by name. No other file of `src/run` imports a sweep or `src/services`. */
import { command } from '../../../workloads/command.ts';
import { type ModeName, modeNameOf, type ModeSelector } from '../../core/model/mode-traits.ts';
import { withWireLog } from '../../services/stories/traced-replay.ts';
import type { ResolvedPlan } from '../plan/resolved-plan.ts';
import { sweepsCluster } from '../plan/sweep-settings.ts';
import { clusterSweepMode } from '../../sweep/cluster/mode.ts';
import { commandSweepMode } from '../../sweep/commands/mode.ts';
import { explorationMode } from '../../services/explore/run/mode.ts';
import type { Mode } from './mode.ts';
import { randomMode } from './random.ts';
import { serviceSweepMode } from '../../services/sweep/mode.ts';

/** A service's actions can be simulated in this mode, and their statements then traced. */
const withTracedActions = (mode: Mode): Mode => ({
  ...mode,
  judging: { ...mode.judging, explainByReplay: withWireLog },
});

const modes: Readonly<Record<ModeName, Mode>> = {
  random: withTracedActions(randomMode),
  sweep: withTracedActions(serviceSweepMode),
  exploration: explorationMode,
};

export const modeOf = (plan: ModeSelector): Mode => modes[modeNameOf(plan)];

/**
 * The mode in which a plan runs. A plan that was written by hand may select a sweep by its nemesis
 * alone, so the resolved plan decides that. Its workload decides which of the sweeps runs. They
 * are judged alike, so a run on disk needs no workload.
 */
export function modeOfRun(
  plan: ModeSelector,
  { sweep, workload }: Partial<Pick<ResolvedPlan, 'sweep' | 'workload'>>,
): Mode {
  const mode = modeOf({ explore: plan.explore, sweep });
  if (mode === modes.sweep && workload === command) return commandSweepMode;
  return mode === modes.sweep && workload && sweepsCluster(workload, sweep)
    ? clusterSweepMode
    : mode;
}
