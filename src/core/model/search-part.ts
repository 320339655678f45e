/** Apart from `search.ts`, which the report's page imports without Node's types. */
import type { Plan } from './plan.ts';

/** Undefined unless a search has added this run to its first round. */
export const searchPartOf = ({ sweep }: Pick<Plan, 'sweep'>): 'steps' | 'draw' | undefined =>
  sweep?.search;
