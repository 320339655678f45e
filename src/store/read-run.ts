/** Reads and validates the plan and the verdict in a run's folder. */
import { join } from 'node:path';
import type { Plan } from '../core/model/plan.ts';
import { withMissableSteps } from './migrations/early-sweeps.ts';
import { planSchema } from './plan-schema.ts';
import { readJson } from './read-json.ts';
import { withPlainCommands } from './run-commands.ts';
import { runFiles } from './run-folder.ts';
import type { VerdictFile } from './verdict-file.ts';
import { verdictSchema } from './verdict-schema.ts';
import { withDerivedFields } from './derived-fields.ts';

export const readPlan = (folder: string, name: string = runFiles.plan): Plan =>
  withMissableSteps(readJson(join(folder, name), planSchema));

export const readVerdict = (folder: string, name: string = runFiles.verdict): VerdictFile =>
  withPlainCommands(withDerivedFields(readJson(join(folder, name), verdictSchema)), folder);
