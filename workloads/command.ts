/**
 * The workload of `dsp sweep -- COMMAND`. An operation is one run of a command, which
 * `src/sweep/commands` schedules and performs, so it has no generator and needs no calls.
 */
import { nothing } from '../src/core/generator/step.ts';
import { commandChecker, commandWorkload } from '../src/core/model/command-load.ts';
import type { Workload } from '../src/core/seams/workload.ts';

export const command: Workload = {
  name: commandWorkload,
  description: "the project's own stress tool or tests",
  options: {},
  calls: {},
  generator: () => nothing,
  recovery: () => nothing,
  finalReads: () => nothing,
  client: () => ({}),
  checks: () => [{ checker: commandChecker }],
};
