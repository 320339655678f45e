/** What the modes of a cluster's and of a service's sweep have in common. */
import { commandLoadOf } from '../core/model/command-load.ts';
import type { Mode } from '../run/modes/mode.ts';
import { randomMode } from '../run/modes/random.ts';
import { sweepEntry, validateSweep } from '../run/plan/sweep-settings.ts';
import { validateMix } from '../run/plan/validate-mix.ts';
import { validateShard } from '../run/shards/refusals.ts';
import { leftoversCheck, withSweep } from '../run/verdict/sweep-check.ts';
import { listSteps } from './planner/listing.ts';
import { assumedSystem } from './planner/system.ts';
import { validateSteps } from './planner/validate.ts';
import type { Catalogue } from './step.ts';

export const sweepPlanning = (catalogue: Catalogue): Omit<Mode['planning'], 'checks'> => ({
  validate(plan, resolved) {
    validateSweep(plan);
    validateShard(plan, resolved);
    validateMix(plan, resolved);
    validateSteps(catalogue, assumedSystem(plan, resolved));
  },
  listSteps: (plan, resolved) => listSteps(catalogue, assumedSystem(plan, resolved)),
  requiredNemeses: () => [],
  optionNames: () => Object.keys(sweepEntry.options),
});

export const sweepJudging: Mode['judging'] = {
  // The exit statuses of commands say nothing about availability.
  generalCheckers: (plan) =>
    randomMode.judging
      .generalCheckers(plan)
      .filter((name) => name !== 'availability' || commandLoadOf(plan) === undefined),
  recordedChecks: leftoversCheck,
  conclude: withSweep,
};
