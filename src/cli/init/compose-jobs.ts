/**
 * Generates the migration and seed jobs that a Compose file expects the developer to run by hand.
 * They go into a second Compose file that extends the service, so they inherit its image and
 * variables and no secret is copied. A database that the Compose file lacks goes there too, as do
 * the builds that replace published images.
 */
import { globSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { DockerfileStage } from '../../compose/project/dockerfile.ts';
import type { Project } from '../../compose/project/project.ts';
import type { Service } from '../../compose/project/service.ts';
import { applicationIn, type SetUpJob } from './application.ts';
import { buildEntry, type CheckoutBuilds } from './checkout/builds.ts';
import type { DatabaseConnection } from './database.ts';
import { scriptsIn } from './package-json.ts';
import { readProjectFile } from './project-files.ts';

export const jobsFileBeside = (file: string): string => join(dirname(file), 'compose.dsp.yaml');

const migrates = /migrat|alembic|flyway|liquibase|db[: ](prepare|push|setup)/i;

/**
 * Returns the application's jobs that no service runs already, judging by commands, npm scripts and
 * entrypoint scripts. `source` is the folder of the service's code.
 */
export function missingJobs(
  service: Service,
  stage: DockerfileStage | undefined,
  source: string,
  { services }: Project,
): readonly SetUpJob[] {
  const jobs = applicationIn(source, '.')?.jobs ?? [];
  if (jobs.length === 0) return [];
  // Collect all text that describes what runs at startup: the words of the services' commands, and
  // the npm scripts and shell scripts that those words name.
  const words = [
    ...services.flatMap(({ name, command = [], entrypoint = [] }) => [
      name,
      ...entrypoint,
      ...command,
    ]),
    ...(service.entrypoint ?? stage?.entrypoint ?? []),
    ...(service.command ?? stage?.command ?? []),
  ].flatMap((word) => word.split(/[\s;&"']+/));
  const scripts = scriptsIn(readProjectFile(join(source, 'package.json')) ?? '');
  const startupText = [
    ...words,
    ...words.flatMap((word) => [scripts.get(word), scripts.get(`pre${word}`)]),
    ...[...new Set(words)].flatMap((word) => shellScripts(word, source)),
  ].join(' ');
  // If something already migrates, add no job at all. A seed job would run before that service has
  // created the tables.
  if (migrates.test(startupText)) return [];
  return jobs.filter(({ name }) => !startupText.includes(name));
}

/**
 * Reads the shell scripts that `path` may refer to. The path is valid only inside the image, so the
 * project is searched by file name.
 */
function shellScripts(path: string, cwd: string): (string | undefined)[] {
  const name = basename(path);
  if (!/^[\w.-]+$/.test(name) || !/\.sh$|entrypoint|\/start/.test(path)) return [];
  const exclude = (each: string): boolean => /(^|\/)(node_modules|vendor)$/.test(each);
  return globSync(`{,*/,*/*/,*/*/*/}${name}`, { cwd, exclude }).map((file) =>
    readProjectFile(join(cwd, file)),
  );
}

const json = (value: unknown): string => JSON.stringify(value).replaceAll('","', '", "');

export interface AddedDatabase {
  readonly database: DatabaseConnection;
  /** They point a service to it. */
  readonly variables: ReadonlyMap<string, string>;
  /** The services that need it, besides those that clients use. */
  readonly users: readonly string[];
}

/** The service for one of `defaultDatabases`. */
const databaseEntry = ({ host, kind, name }: DatabaseConnection): string =>
  kind === 'mysql'
    ? `  ${host}:
    image: mysql:8.4
    environment: { MYSQL_ALLOW_EMPTY_PASSWORD: 'yes', MYSQL_DATABASE: ${name} }
`
    : `  ${host}:
    image: postgres:17
    environment: { POSTGRES_HOST_AUTH_METHOD: trust }
`;

const environmentEntry = (variables: AddedDatabase['variables']): string =>
  `    environment: # FILL IN: the names that it reads.
${Array.from(variables, ([name, value]) => `      ${json(name)}: ${json(value)}\n`).join('')}`;

interface OverriddenProject {
  /** The project's Compose file, and its override file if it has one. */
  readonly files: readonly string[];
  readonly builds: CheckoutBuilds;
}

/**
 * Generates the second Compose file. `services` wait for the jobs, which run in order after
 * `databases`.
 */
export function overrideText(
  { files: [file = '', override], builds }: OverriddenProject,
  services: readonly string[],
  jobs: readonly SetUpJob[],
  databases: readonly string[],
  added?: AddedDatabase,
): string {
  const environment = added ? environmentEntry(added.variables) : '';
  const dependsOnLine = (index: number): string =>
    index === 0
      ? `depends_on: ${json(databases)}`
      : `depends_on: { ${jobs[index - 1]!.name}: { condition: service_completed_successfully } }`;
  const entries = jobs.map(
    ({ name, command }, index) => `  ${name}:
    extends: { file: ${json(basename(file))}, service: ${json(services[0])} }
    entrypoint: []
    command: ${json(command)}
    ${dependsOnLine(index)}
${environment}${notInherited.map((key) => `    ${key}: !reset null\n`).join('')}`,
  );
  const waiting = new Set([...services, ...(added?.users ?? [])]);
  const changed = Array.from(waiting.union(builds), (name) => {
    const build = builds.has(name) ? buildEntry(builds.get(name)!, file) : '';
    const setUp = waiting.has(name) ? `    ${dependsOnLine(jobs.length)}\n${environment}` : '';
    return `  ${json(name)}:\n${build}${setUp}`;
  });
  const purposes = [
    builds.size > 0 ? '# Builds this checkout, so that dsp does not test a published image.\n' : '',
    waiting.size > 0 ? '# Sets up the database, which is empty in each run of dsp.\n' : '',
  ];
  const note =
    override && jobs.length > 0
      ? `# FILL IN: what the jobs need from ${basename(override)}, which they do not inherit.\n`
      : '';
  return `${purposes.join('')}${note}services:
${[added ? databaseEntry(added.database) : '', ...entries, ...changed].join('')}`;
}

/** The keys of the extended service that a job resets, because they suit only a server. */
const notInherited =
  'container_name deploy healthcheck hostname networks ports restart scale'.split(' ');
