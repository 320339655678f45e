/**
 * For `dsp init`: generates the configuration code for an "added role", which is the project's
 * application when no Compose file starts it, with the migration and seed jobs that run before it.
 *
 * A `ProjectSurvey` is what `dsp init` found in the project's files. `source(finding)` is a comment
 * that names the file a value came from, and `fillIn` is a comment that asks the user for a value.
 */
import { basename } from 'node:path';
import type { SetUpJob } from './application.ts';
import { type DatabaseConnection, springVariablesFor, variablesFor } from './database.ts';
import type { Need } from './runtime.ts';
import { fillIn, sourceComment } from './scaffold.ts';
import { profilesFor } from './spring.ts';
import type { ProjectSurvey } from './survey.ts';
import { httpPortOf } from './target.ts';
import { RawCode, fieldName, printLiteral, quotedSource } from './typescript.ts';

export interface AddedRole {
  readonly name: string;
  readonly dependsOn: readonly string[];
  readonly databases: readonly DatabaseConnection[];
  readonly jobs: readonly SetUpJob[];
  /** Dependencies that the user must still connect it to. Each becomes a FILL IN comment. */
  readonly unconnected: readonly string[];
  /** Its state is in other roles, so it can have two instances. */
  readonly sharesData: boolean;
  readonly usesDocker: boolean;
}

/**
 * What the host needs in order to run the application: Docker for its image, Node.js, or the
 * toolchain of another language.
 */
export function needOfAddedRole({
  findings: { command, image },
  application,
}: ProjectSurvey): Need {
  if (command === undefined && image !== undefined) return 'image';
  return (application?.image ?? 'node').startsWith('node') ? 'node' : 'toolchain';
}

export const hasSql = (databases: readonly DatabaseConnection[]): boolean =>
  databases.some(({ kind }) => kind !== 'redis');

const portOf = ({ findings }: ProjectSurvey): number =>
  httpPortOf(findings.ports?.value ?? []) ?? 8080;

/** Generates the constant `app`, which holds the fields that the role and its jobs share. */
export function appLines(surveyed: ProjectSurvey, role: AddedRole): string {
  const { application, findings } = surveyed;
  const folder = application?.folder ?? '.';
  const lines = [
    ...(findings.image ? ["build: { context: '.' }, // For --runtime docker."] : []),
    ...(!findings.image && role.usesDocker
      ? [
          fillIn('an image that can run it, or `build` with a Dockerfile'),
          `image: ${quotedSource(application?.image ?? 'node:26')},`,
          `container: { copies: { '/app': import.meta.dirname }, workingFolder: ${quotedSource(folder === '.' ? '/app' : `/app/${folder}`)} },`,
        ]
      : []),
    ...(folder === '.' ? [] : [`workingFolder: ${quotedSource(folder)},`]),
    ...role.unconnected.map(fillIn),
    ...(hasSql(role.databases) ? [] : (application?.jobs ?? [])).map(({ command }) =>
      fillIn(`a database role and a job for \`${command.join(' ')}\`. With SQLite, run that first`),
    ),
    ...(role.databases.length > 0
      ? [fillIn('the names that it reads. Otherwise it may use the database in your .env')]
      : []),
    `environment: ${printLiteral(environmentOf(surveyed, role), '  ', 80)},`,
    'privateFiles: true, // It writes to a copy of its folder.',
  ];
  return `const app = {\n${indented(lines, '  ')}};\n\n`;
}

/** The variables that tell the application its port and how to reach its databases. */
function environmentOf(surveyed: ProjectSurvey, { databases }: AddedRole): Map<string, string> {
  const port = String(portOf(surveyed));
  // At most one SQL database and one Redis, in that order.
  const sql = databases.find(({ kind }) => kind !== 'redis');
  const redis = databases.find(({ kind }) => kind === 'redis');
  const used = [sql, redis].filter((database) => database !== undefined);
  const spring = surveyed.application?.spring;
  const variables = used.flatMap((database) => Array.from(connectionVariables(surveyed, database)));
  if (spring === undefined) return new Map([['PORT', port], ...variables]);
  const profiles = used[0] && profilesFor(spring, used[0]);
  return new Map([
    ['SERVER_PORT', port],
    ...(profiles ? [['SPRING_PROFILES_ACTIVE', profiles] as const] : []),
    // Otherwise Spring would start the Compose file itself, and use those databases.
    ['SPRING_DOCKER_COMPOSE_ENABLED', 'false'],
    ...variables,
  ]);
}

/** The variables that point the application to a database, in the form that it expects. */
export function connectionVariables(
  { application, envNames, storage }: ProjectSurvey,
  database: DatabaseConnection,
): Map<string, string> {
  if (application?.spring) return new Map(springVariablesFor(database));
  const { kind } = database;
  const variables = new Map(variablesFor(database, envNames));
  const [, url = ''] = [...variables][0] ?? [];
  const withScheme = (scheme: string): string => url.replace(/^\w+/, scheme);
  const manifest = basename(application?.manifest ?? '');
  // SQLAlchemy refuses the short scheme.
  if (kind === 'postgres' && application?.image.startsWith('python') && manifest !== 'manage.py')
    for (const [name, value] of variables)
      if (value === url) variables.set(name, withScheme('postgresql'));
  if (kind !== 'redis' && manifest === 'artisan')
    variables.set('DB_CONNECTION', kind === 'postgres' ? 'pgsql' : kind);
  // The Redis of a run has no TLS.
  for (const { name, store, scheme } of storage.urls)
    if (store === kind) variables.set(name, kind === 'redis' ? url : withScheme(scheme));
  return variables;
}

/** Generates the entries of `roles` for ready-made databases. */
export function databaseLines(
  databases: readonly DatabaseConnection[],
  jobs: readonly SetUpJob[],
): string {
  const lines = databases.flatMap(({ host, kind }) => [
    ...(kind === 'redis' || jobs[0]?.name === 'migrate'
      ? []
      : [fillIn(`init: 'schema.sql', unless the service creates its tables`)]),
    `${host}: ${kind}(${kind === 'mysql' ? "{ database: 'app' }" : ''}),`,
  ]);
  return indented(lines, '    ');
}

/** Generates the entries of `roles` for the application and its jobs. */
export function roleLines(surveyed: ProjectSurvey, role: AddedRole): string {
  const { command, image, ports, dataFolder } = surveyed.findings;
  const { name, jobs, dependsOn } = role;
  const port = portOf(surveyed);
  // The jobs form a chain: the first waits for the role's dependencies, each other for the job
  // before it, and the role for the last.
  const jobDependencies = (index: number) =>
    printLiteral(index === 0 ? dependsOn : [jobs[index - 1]!.name]);
  const dependencies = [...dependsOn, ...jobs.slice(-1).map((job) => job.name)];
  // A start command from package.json may be an executable of one of the project's packages. Only
  // npm puts those on PATH, so in a container or a subfolder it becomes `npm start`.
  const needsNpm =
    command?.from.includes('package.json') &&
    command.value[0] !== 'node' &&
    (role.usesDocker || surveyed.application?.folder !== '.');
  const fields = [
    '...app,',
    ...(command
      ? [
          sourceComment(command),
          `command: ${commandText(needsNpm ? ['npm', 'start'] : command.value, port)},`,
        ]
      : []),
    ...(command && image ? ["container: { command: [] }, // The Dockerfile's command."] : []),
    ...((command ?? image) ? [] : [fillIn('what starts the service'), "command: ['./my-server'],"]),
    role.sharesData
      ? 'count: 2,'
      : '// With count: 2, requests race between instances. They must share their data for that.',
    ...(dependencies.length > 0 ? [`dependsOn: ${printLiteral(dependencies, '      ')},`] : []),
    ports ? sourceComment(ports) : fillIn('where it listens, unless it reads PORT'),
    `ports: { client: ${port} },`,
    ...(dataFolder
      ? [sourceComment(dataFolder), `dataFolder: ${quotedSource(dataFolder.value)},`]
      : []),
  ];
  const jobLines = jobs.map(
    (job, index) =>
      `${job.name}: { ...app, job: true, command: ${printLiteral(job.command)}, dependsOn: ${jobDependencies(index)} },`,
  );
  const roleEntry = [`${fieldName(name)}: {`, ...fields.map((line) => `  ${line}`), '},'];
  return indented([...jobLines, ...roleEntry], '    ');
}

/**
 * Prints a command as code. `$PORT` becomes the port. A word with `$HOST`, such as `--host=$HOST`
 * or `$HOST:$PORT`, becomes a template, and the command then a function of `listenHost`.
 */
function commandText(command: readonly string[], port: number): string {
  const words = command.map((word) =>
    /^[\w=-]*\$HOST(:\$PORT)?$/.test(word)
      ? new RawCode(`\`${word.replace('$PORT', String(port)).replace('$HOST', '${listenHost}')}\``)
      : word.replace(/=\$PORT$/, `=${port}`),
  );
  const head = words.some((word) => word instanceof RawCode) ? '({ listenHost }) => ' : '';
  return head + printLiteral(words, '      ');
}

const indented = (lines: readonly string[], indent: string): string =>
  lines.map((line) => `${indent}${line}\n`).join('');
