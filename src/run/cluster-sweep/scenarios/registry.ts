/** The scenarios of a cluster's sweep, in their order. */
import type { Scenario } from './script.ts';

export const scenarios: readonly Scenario[] = [];
