/** Separate from `search.ts`, because the report's page imports that and has no Node.js types. */
import type { Plan } from './plan.ts';

/** Undefined unless a search has added this run to its first round. */
export const searchPartOf = ({ sweep }: Pick<Plan, 'sweep'>): 'steps' | 'draw' | undefined =>
  sweep?.search;
