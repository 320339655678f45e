/**
 * The entry point of `dsp init`. It surveys the folder and writes a configuration for the project's
 * own server. If the project has none but uses a well-known ("stock") database, or if `--server`
 * names one, it copies the bundled example for that database instead.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { configFileNames } from '../../config/load.ts';
import { type ClientCandidate, composeSystemOf } from './compose-system.ts';
import { brokenRows, composeRows, exampleRows, foundRows, ownServerRows } from './next-steps.ts';
import type { InitRow } from './row.ts';
import { type InitOptions, surveyProject } from './survey.ts';
import { writeConfig } from './write-config.ts';
import { exampleNamed, writeExample } from './write-example.ts';
import type { CiService } from './workflow-text.ts';
import { newWorkflow, writeWorkflow } from './write-workflow.ts';

export interface InitResult {
  /** Paths of the new files. */
  readonly written: readonly string[];
  /** What was found, and the next steps. */
  readonly rows: readonly InitRow[];
}

/**
 * Writes the configuration into `folder`. `server` is the value of `--server`, `reservedNames` are
 * names that a new system must not use, and `dspPackage` is the folder of dsp itself.
 */
export function init(
  folder: string,
  server: string | undefined,
  reservedNames: readonly string[],
  dspPackage: URL,
  options: InitOptions = {},
): InitResult {
  const examples = new URL('examples/', dspPackage);
  const surveyed = surveyProject(folder, reservedNames, options);
  const { findings, stock, isModule } = surveyed;
  const system = composeSystemOf(surveyed);
  const hasOwnServer =
    surveyed.isWeb || (system ?? findings.command ?? findings.image ?? surveyed.api) !== undefined;
  const detectedServer = hasOwnServer ? undefined : stock[0];
  const exampleName =
    server === undefined ? detectedServer?.value.example : exampleNamed(server, examples);
  if (exampleName === undefined) {
    const written = writeConfig(folder, surveyed);
    const rows = [
      ...brokenRows(surveyed),
      ...(system
        ? composeRows(surveyed, system, dspPackage)
        : [...foundRows(surveyed), ...ownServerRows(surveyed, dspPackage)]),
    ];
    return { written, rows };
  }
  const example = writeExample(folder, isModule, new URL(`${exampleName}/`, examples));
  const from = server === undefined ? detectedServer!.from : '--server';
  const rows = [
    ...brokenRows(surveyed),
    ...exampleRows(exampleName, from, example, surveyed, dspPackage),
  ];
  return { written: example.paths, rows };
}

const hasConfig = (folder: string): boolean =>
  configFileNames.some((name) => existsSync(join(folder, name)));

/** The roles that the clients of a new configuration might use. */
export const clientCandidatesIn = (
  folder: string,
  reservedNames: readonly string[],
  options: InitOptions,
): readonly ClientCandidate[] =>
  hasConfig(folder)
    ? []
    : (composeSystemOf(surveyProject(folder, reservedNames, options))?.candidates ?? []);

/** Writes a CI job, and a configuration if the folder has none. */
export function initWithCi(
  service: CiService,
  ...initArguments: Parameters<typeof init>
): InitResult {
  const [folder, server, , , options] = initArguments;
  const workflow = newWorkflow(folder, service);
  const { written, rows } =
    hasConfig(folder) && (server ?? options?.openapi) === undefined
      ? { written: [], rows: [] }
      : init(...initArguments);
  const steps = writeWorkflow(workflow);
  return { written: [...written, workflow.path], rows: [...rows, ...steps] };
}
