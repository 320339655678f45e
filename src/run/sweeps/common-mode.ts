/** What the modes of both sweeps have in common: their options, and how they are judged. */
import { sweepEntry } from '../plan/sweep-settings.ts';
import { leftoversCheck, withSweep } from '../verdict/sweep-check.ts';
import type { Mode } from '../modes/mode.ts';
import { randomMode } from '../modes/random.ts';

export const sweepPlanning = {
  requiredNemeses: () => [],
  optionNames: () => Object.keys(sweepEntry.options),
} satisfies Partial<Mode['planning']>;

export const sweepJudging: Mode['judging'] = {
  generalCheckers: (plan) => randomMode.judging.generalCheckers(plan),
  recordedChecks: leftoversCheck,
  conclude: withSweep,
};
