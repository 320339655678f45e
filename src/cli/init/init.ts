/**
 * Decides what a new configuration tests, and writes it: a server of the user's own, or else the
 * stock database of the folder.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { configFileNames } from '../../config/load.ts';
import { type Candidate, composeSystemOf } from './compose-system.ts';
import { brokenRows, composeRows, exampleRows, foundRows, ownServerRows } from './next-steps.ts';
import type { Row } from './row.ts';
import { type Given, survey } from './survey.ts';
import { writeConfig } from './write-config.ts';
import { exampleNamed, writeExample } from './write-example.ts';
import type { CiService } from './workflow-text.ts';
import { newWorkflow, writeWorkflow } from './write-workflow.ts';

export interface Initialized {
  /** Paths of the new files. */
  readonly written: readonly string[];
  /** What was found, and the next steps. */
  readonly rows: readonly Row[];
}

/** `server` is the stock database to test, and `taken` are names that no system may have. */
export function init(
  folder: string,
  server: string | undefined,
  taken: readonly string[],
  dspPackage: URL,
  given: Given = {},
): Initialized {
  const examples = new URL('examples/', dspPackage);
  const surveyed = survey(folder, taken, given);
  const { findings, stock, isModule } = surveyed;
  const system = composeSystemOf(surveyed);
  const hasOwnServer = (system ?? findings.command ?? findings.image ?? surveyed.api) !== undefined;
  const found = hasOwnServer ? undefined : stock[0];
  const name = server === undefined ? found?.value.example : exampleNamed(server, examples);
  if (name === undefined) {
    const written = writeConfig(folder, surveyed);
    const rows = [
      ...brokenRows(surveyed),
      ...(system
        ? composeRows(surveyed, system, dspPackage)
        : [...foundRows(surveyed), ...ownServerRows(surveyed, dspPackage)]),
    ];
    return { written, rows };
  }
  const example = writeExample(folder, isModule, new URL(`${name}/`, examples));
  const from = server === undefined ? found!.from : '--server';
  const rows = [...brokenRows(surveyed), ...exampleRows(name, from, example, surveyed, dspPackage)];
  return { written: example.paths, rows };
}

const hasConfig = (folder: string): boolean =>
  configFileNames.some((name) => existsSync(join(folder, name)));

/** The roles that the clients of a new configuration might use. */
export const candidatesIn = (
  folder: string,
  taken: readonly string[],
  given: Given,
): readonly Candidate[] =>
  hasConfig(folder) ? [] : (composeSystemOf(survey(folder, taken, given))?.candidates ?? []);

/** Writes a CI job, and a configuration if the folder has none. */
export function initWithCi(service: CiService, ...asked: Parameters<typeof init>): Initialized {
  const [folder, server, , , given] = asked;
  const workflow = newWorkflow(folder, service);
  const { written, rows } =
    hasConfig(folder) && (server ?? given?.openapi) === undefined
      ? { written: [], rows: [] }
      : init(...asked);
  const steps = writeWorkflow(workflow);
  return { written: [...written, workflow.path], rows: [...rows, ...steps] };
}
