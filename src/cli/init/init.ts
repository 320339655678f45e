/**
 * The entry point of `dsp init`. It surveys the folder and writes a configuration for the project's
 * cluster or service. If the project has only the driver of a well-known ("stock") database, or if
 * `--server` names one, it copies the bundled example for that database instead.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { configFileNames } from '../../config/load.ts';
import { clientKindNamed } from './cluster/clients/choice.ts';
import { recogniseCluster } from './cluster/recognise.ts';
import { writeCluster } from './cluster/write-cluster.ts';
import { composeSystemOf } from './compose-system.ts';
import type { Sourced } from './detected-facts.ts';
import { draftKindOf } from './kind/draft-kind.ts';
import { unclearKindError } from './kind/question.ts';
import {
  brokenRows,
  composeRows,
  exampleRows,
  foundRows,
  ownServerRows,
  stockServerRow,
} from './next-steps.ts';
import { readProjectFile } from './project-files.ts';
import type { InitRow } from './row.ts';
import { type InitOptions, type ProjectSurvey, surveyProject } from './survey.ts';
import { newConfigPath, secretMark, writeConfig } from './write-config.ts';
import { exampleNamed, writeExample } from './write-example.ts';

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
  const surveyed = surveyProject(folder, reservedNames, options);
  const { written, rows } =
    server === undefined
      ? draft(folder, surveyed, options, dspPackage)
      : copyExample(folder, surveyed, { value: server, from: '--server' }, dspPackage);
  return { written, rows: [...brokenRows(surveyed), ...rows, ...secretRows(written)] };
}

const secretRows = (paths: readonly string[]): InitRow[] =>
  paths
    .filter((path) => readProjectFile(path)?.includes(secretMark))
    .map((path) => [
      'next',
      `replace ${secretMark} in ${path}`,
      'dsp copies no secret; read it from the environment',
    ]);

function draft(
  folder: string,
  surveyed: ProjectSurvey,
  options: InitOptions,
  dspPackage: URL,
): InitResult {
  const client = options.client === undefined ? undefined : clientKindNamed(options.client);
  const { source, rows: alternatives } = recogniseCluster(surveyed, options);
  switch (draftKindOf(surveyed, source, options)) {
    case 'roles': {
      const system = composeSystemOf(surveyed);
      const rows = system
        ? composeRows(surveyed, system, dspPackage)
        : [...foundRows(surveyed), ...ownServerRows(surveyed, dspPackage)];
      return { written: writeConfig(folder, surveyed), rows: [...rows, ...alternatives] };
    }
    case 'cluster': {
      const { written, rows } = writeCluster(
        folder,
        surveyed,
        source,
        client,
        dspPackage,
        options.load,
      );
      const hasServer = (source ?? surveyed.kind) !== undefined;
      return { written, rows: [...rows, ...alternatives, ...(hasServer ? [] : [stockServerRow])] };
    }
    case 'example': {
      const { value, from } = surveyed.stock[0]!;
      return copyExample(folder, surveyed, { value: value.example, from }, dspPackage);
    }
    case undefined:
      // An existing configuration is reported first, because no flag would help.
      newConfigPath(folder, surveyed.isModule);
      throw unclearKindError(surveyed);
  }
}

function copyExample(
  folder: string,
  surveyed: ProjectSurvey,
  server: Sourced<string>,
  dspPackage: URL,
): InitResult {
  const examples = new URL('examples/', dspPackage);
  const name = exampleNamed(server.value, examples);
  const example = writeExample(folder, surveyed.isModule, new URL(`${name}/`, examples));
  return {
    written: example.paths,
    rows: exampleRows(name, server.from, example, surveyed, dspPackage),
  };
}

export const hasConfig = (folder: string): boolean =>
  configFileNames.some((name) => existsSync(join(folder, name)));
