/** Decides whether a sweep needs to stop nodes at their log lines, which slows each line down. */
import { calmStep } from '../../core/model/sweep.ts';
import { nemesesOf } from '../step-spec.ts';
import type { Catalogue } from '../step.ts';
import { stepIndex } from './plan-steps.ts';
import type { SweptSystem } from './system.ts';

const nemesesAtLines = new Set(['crash-point', 'hung-call']);

/** A whole sweep learns its points. The index lacks the crashes in a first start. */
export function mayStopAtLines(catalogue: Catalogue, system: SweptSystem): boolean {
  const { only } = system.resolved.sweep!;
  if (only === undefined) return true;
  const { find } = stepIndex(catalogue, system);
  return only
    .filter((id) => id !== calmStep.id)
    .map(find)
    .some((step) => !step || nemesesOf(step).some((family) => nemesesAtLines.has(family)));
}
