/** Decides whether a sweep needs to stop nodes at their log lines, which slows each line down. */
import { calmStep } from '../../core/model/sweep.ts';
import { nemesesOf } from '../step-spec.ts';
import type { Catalogue } from '../step.ts';
import { stepIndex } from './plan-steps.ts';
import type { SweptSystem } from './system.ts';

const nemesesAtLines = new Set(['crash-point', 'hung-call']);

/**
 * True for a whole sweep, which learns its points as it runs, and for a crash in a first start,
 * which is not in the index of steps.
 */
export function mayStopAtLines(catalogue: Catalogue, system: SweptSystem): boolean {
  const { only } = system.resolved.sweep!;
  if (only === undefined) return true;
  const { find } = stepIndex(catalogue, system);
  return only
    .filter((id) => id !== calmStep.id)
    .map(find)
    .some((step) => !step || nemesesOf(step).some((family) => nemesesAtLines.has(family)));
}
