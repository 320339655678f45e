/** Rejects words in the options of a mix that its storm would ignore. */
import { usageError } from '../../core/errors.ts';
import type { Plan } from '../../core/model/plan.ts';
import {
  callShapesOf,
  loadShapes,
  mixCrashes,
  mixFaults,
  sweepMix,
  sweepMixLoad,
} from '../../core/model/storm-mix.ts';
import { nearestHint } from '../../core/text/nearest.ts';
import type { ResolvedPlan } from './resolved-plan.ts';

/** The one-shot actions that may overlap other faults. */
export const mixActionsOf = ({ nemeses }: Pick<ResolvedPlan, 'nemeses'>): string[] =>
  nemeses
    .filter((each) => each.drawFault !== undefined && each.isOneShot && !each.runsAlone)
    .map(({ family }) => family);

export function validateMix({ options }: Plan, resolved: ResolvedPlan): void {
  const mix = resolved.sweep?.mix;
  if (mix === undefined && sweepMixLoad in options)
    throw usageError(`option ${sweepMixLoad} needs ${sweepMix}`, `--option ${sweepMix}=kill`);
  if (mix === undefined) return;
  requireAmong(sweepMix, mix.faults, [...mixCrashes, ...mixFaults, ...mixActionsOf(resolved)]);
  requireAmong(sweepMixLoad, mix.load, [
    ...loadShapes,
    ...callShapesOf(resolved.workload.loadCalls),
  ]);
}

function requireAmong(option: string, words: readonly string[], valid: readonly string[]): void {
  const wrong = words.find((word) => !valid.includes(word));
  if (wrong !== undefined)
    throw usageError(`option ${option}: unknown value "${wrong}"`, nearestHint(wrong, valid));
}
