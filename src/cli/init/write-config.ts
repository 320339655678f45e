/** Writes the scaffold of a configuration into a folder; never overwrites a file. */
import { appendFileSync, existsSync, mkdirSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { configFileNames } from '../../config/load.ts';
import { environmentError, messageOf, usageError } from '../../core/errors.ts';
import { realPath } from '../../core/host/paths.ts';
import { fillInMark } from '../../core/seams/client-bug.ts';
import { DraftRedactor } from '../../redaction/drafts/draft-redactor.ts';
import { connectionVariables } from './added-role.ts';
import { jobsFileBeside, overrideText } from './compose-jobs.ts';
import { composeScaffold } from './compose-scaffold.ts';
import {
  type ComposeSystem,
  composeSystemOf,
  needsSecondFile,
  needsSetUpServices,
} from './compose-system.ts';
import { serviceScaffold } from './service-scaffold.ts';
import type { ProjectSurvey } from './survey.ts';

/** Returns the paths of the new files. Throws a usage error if a configuration already exists. */
export function writeConfig(folder: string, surveyed: ProjectSurvey): readonly string[] {
  const path = newConfigPath(folder, surveyed.isModule);
  const system = composeSystemOf(surveyed);
  const text = system ? composeScaffold(surveyed, system) : serviceScaffold(surveyed);
  if (system === undefined || !needsSecondFile(system)) return [writeNew(path, text)];
  const secondPath = join(folder, jobsFileBeside(system.compose.file));
  if (existsSync(secondPath)) throw alreadyExists(secondPath, 'remove it to generate it again');
  const secondText = secondFileText(surveyed, system);
  return [writeNew(path, text), writeNew(secondPath, secondText)];
}

function secondFileText(surveyed: ProjectSurvey, system: ComposeSystem): string {
  const { compose, clients, jobs, databases, addedDatabase } = system;
  if (!needsSetUpServices(system)) return overrideText(compose, [], [], []);
  const { services, source } = compose.roles.find(({ name }) => name === clients)!;
  const hosts = databases.filter(({ kind }) => kind !== 'redis').map(({ host }) => host);
  // Workers that are built from the same code need the database too.
  const sameCode = compose.roles.filter((role) => source !== undefined && role.source === source);
  const added = addedDatabase && {
    database: addedDatabase,
    variables: connectionVariables(surveyed, addedDatabase),
    users: sameCode.flatMap((role) => role.services),
  };
  return overrideText(compose, services, jobs, hosts, added);
}

/** What a draft has in place of a secret that was about to be copied. */
export const secretMark = `${fillInMark}-SECRET`;

/** Text is redacted. Bytes are a script's files, each of which has been placed by its origin. */
export function writeNew(path: string, content: string | Uint8Array, mode?: number): string {
  try {
    mkdirSync(dirname(path), { recursive: true });
    const redacted =
      typeof content === 'string'
        ? new DraftRedactor(realPath(resolve(dirname(path)))).redact(content, secretMark)
        : content;
    writeFileSync(path, redacted, { flag: 'wx', mode });
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === 'EEXIST') throw alreadyExists(path);
    throw environmentError(`${path} cannot be written: ${messageOf(cause)}`, undefined, cause);
  }
  return path;
}

/** Adds the file to the `.gitignore` beside it, and then writes it as it is. */
export function writeIgnored(path: string, text: string): string {
  const list = join(dirname(path), '.gitignore');
  try {
    appendFileSync(list, `\n# It may have a secret.\n/${basename(path)}\n`);
  } catch (cause) {
    throw environmentError(`${list} cannot be written: ${messageOf(cause)}`, undefined, cause);
  }
  return writeNew(path, Buffer.from(text), 0o600);
}

/**
 * The path for a new configuration. In a CommonJS package it is a `.mts` file, so that it can still
 * use `import` and `export`.
 */
export function newConfigPath(folder: string, isModule: boolean): string {
  if (!existsSync(folder) || !statSync(folder).isDirectory())
    throw usageError(`there is no folder ${folder}`, 'run dsp init in the folder of the server');
  const existing = configFileNames.find((name) => existsSync(join(folder, name)));
  if (existing !== undefined) throw alreadyExists(join(folder, existing));
  return join(folder, isModule ? 'dsp.config.ts' : 'dsp.config.mts');
}

export const alreadyExists = (
  path: string,
  hint = 'dsp list systems says what it defines',
): Error => usageError(`${path} already exists and is left unchanged`, hint);
