/** The modes of a run, by name. */
import { type ModeName, modeNameOf, type ModeSelector } from '../../core/model/mode-traits.ts';
import { explorationMode } from './exploration.ts';
import type { Mode } from './mode.ts';
import { randomMode } from './random.ts';
import { sweepMode } from './sweep.ts';

const modes: Readonly<Record<ModeName, Mode>> = {
  random: randomMode,
  sweep: sweepMode,
  exploration: explorationMode,
};

export const modeOf = (plan: ModeSelector): Mode => modes[modeNameOf(plan)];

/**
 * The mode in which a plan runs. A plan that was written by hand may select a sweep by its nemesis
 * alone, so the resolved plan decides that.
 */
export const modeOfRun = (plan: ModeSelector, resolved: ModeSelector): Mode =>
  modeOf({ explore: plan.explore, sweep: resolved.sweep });
