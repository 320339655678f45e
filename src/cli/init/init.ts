/**
 * The entry point of `dsp init`. It surveys the folder and writes a configuration for the project's
 * cluster or service. If the project has only the driver of a well-known ("stock") database, or if
 * `--server` names one, it copies the bundled example for that database instead.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { configFileNames } from '../../config/load.ts';
import { type ClientKind, clientKindNamed } from './cluster/clients/choice.ts';
import { packagedProduct } from './cluster/image-nodes.ts';
import { recogniseCluster, type Recognition } from './cluster/recognise.ts';
import { writeCluster } from './cluster/write-cluster.ts';
import { type ClientCandidate, composeSystemOf } from './compose-system.ts';
import type { Sourced } from './detected-facts.ts';
import {
  brokenRows,
  composeRows,
  exampleRows,
  foundRows,
  ownServerRows,
  stockServerRow,
} from './next-steps.ts';
import type { InitRow } from './row.ts';
import { isService } from './service-scaffold.ts';
import { type InitOptions, type ProjectSurvey, surveyProject } from './survey.ts';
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
  const client = options.client === undefined ? undefined : clientKindNamed(options.client);
  const surveyed = surveyProject(folder, reservedNames, options);
  const { written, rows } =
    server === undefined
      ? draft(folder, surveyed, recogniseCluster(surveyed, options), client, dspPackage)
      : copyExample(folder, surveyed, { value: server, from: '--server' }, dspPackage);
  return { written, rows: [...brokenRows(surveyed), ...rows] };
}

function draft(
  folder: string,
  surveyed: ProjectSurvey,
  { source, rows: alternatives }: Recognition,
  client: ClientKind | undefined,
  dspPackage: URL,
): InitResult {
  const { findings, stock, hasConsensus } = surveyed;
  const system = composeSystemOf(surveyed);
  // The members of a store may well have a start script and an HTTP port.
  const isStore = hasConsensus && stock.length === 0 && surveyed.api === undefined;
  const isCluster =
    (source ?? client) !== undefined ||
    isStore ||
    (!system && packagedProduct(surveyed) !== undefined);
  if (!isCluster && (system !== undefined || isService(surveyed))) {
    const rows = system
      ? composeRows(surveyed, system, dspPackage)
      : [...foundRows(surveyed), ...ownServerRows(surveyed, dspPackage)];
    return { written: writeConfig(folder, surveyed), rows: [...rows, ...alternatives] };
  }
  const hasServer = isCluster || hasConsensus || findings.image !== undefined;
  if (!hasServer && stock[0] !== undefined)
    return copyExample(
      folder,
      surveyed,
      { ...stock[0], value: stock[0].value.example },
      dspPackage,
    );
  const { written, rows } = writeCluster(folder, surveyed, source, client, dspPackage);
  return { written, rows: [...rows, ...alternatives, ...(hasServer ? [] : [stockServerRow])] };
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

const hasConfig = (folder: string): boolean =>
  configFileNames.some((name) => existsSync(join(folder, name)));

/** The roles that the clients of a new configuration might use. */
export function clientCandidatesIn(
  folder: string,
  reservedNames: readonly string[],
  options: InitOptions,
): readonly ClientCandidate[] {
  if (hasConfig(folder) || options.client !== undefined) return [];
  const surveyed = surveyProject(folder, reservedNames, options);
  if (recogniseCluster(surveyed, options).source !== undefined) return [];
  return composeSystemOf(surveyed)?.candidates ?? [];
}

/** Writes a CI job, and a configuration if the folder has none. */
export function initWithCi(
  service: CiService,
  ...initArguments: Parameters<typeof init>
): InitResult {
  const [folder, server, , , options] = initArguments;
  const workflow = newWorkflow(folder, service);
  const { written, rows } =
    hasConfig(folder) &&
    (server ?? options?.openapi ?? options?.compose ?? options?.procfile ?? options?.client) ===
      undefined
      ? { written: [], rows: [] }
      : init(...initArguments);
  const steps = writeWorkflow(workflow);
  return { written: [...written, workflow.path], rows: [...rows, ...steps] };
}
