/** A sweep of dsp 1.1 or earlier could pass without a named step, and must keep that verdict. */
import { modeNameOf } from '../../core/model/mode-traits.ts';
import type { Plan } from '../../core/model/plan.ts';

/** The `rules` from which a sweep must test every named step. */
const strictRules = 21;
/** Replays under these `rules` still judged such a sweep as its own version did. */
const lastLenientReplayRules = 22;

export function withMissableSteps(plan: Plan): Plan {
  const { rules = 1, originalRules = rules } = plan;
  const isLenient = originalRules < strictRules && rules <= lastLenientReplayRules;
  return isLenient && modeNameOf(plan) === 'sweep' ? { ...plan, mayMissSteps: true } : plan;
}
