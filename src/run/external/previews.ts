/**
 * The preview (`preview.ts`) for many runs: one for each system, with the nemeses of all its runs.
 */
import type { Plan } from '../../core/model/plan.ts';
import { type Definitions, hasCustomNemeses } from '../plan/definitions.ts';
import { resolvePlan } from '../plan/plan.ts';
import { previewOf } from './preview.ts';

/** Needs only the plan, not the configuration. */
export const hasPreview = (plan: Plan): boolean =>
  plan.roles?.some(({ external }) => external) === true || hasCustomNemeses(plan);

export const previewsOf = (plans: readonly Plan[], definitions: Definitions): string[] =>
  [...Map.groupBy(plans.filter(hasPreview), ({ system }) => system).values()].flatMap(
    (systemPlans) => {
      const plan = { ...systemPlans[0]!, nemeses: systemPlans.flatMap(({ nemeses }) => nemeses) };
      return previewOf(plan, resolvePlan(plan, definitions));
    },
  );
