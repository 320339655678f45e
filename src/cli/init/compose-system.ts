/**
 * Plans the system for a project with a Compose file: which role clients connect to, whether the
 * application must be added as a role, which jobs set up its database, and which runtime to use.
 */
import { type AddedRole, hasSql, needOfAddedRole } from './added-role.ts';
import type { SetUpJob } from './application.ts';
import { type ComposeRole, type ComposeSurvey, rankedRoles } from './compose.ts';
import { type DatabaseConnection, defaultDatabases } from './database.ts';
import { chooseRuntime, type RuntimeChoice } from './runtime.ts';
import type { ProjectSurvey } from './survey.ts';
import { ambiguityMargin, uncomposedScore } from './target.ts';

/** A role that clients might connect to. A higher `score` makes that more likely. */
type ClientCandidate = Pick<ComposeRole, 'name' | 'origin' | 'port' | 'score'>;

export interface ComposeSystem {
  readonly compose: ComposeSurvey;
  /** The role that clients use. */
  readonly clients: string;
  /**
   * The roles that clients might use, likeliest first. There are several if the choice is unclear.
   */
  readonly candidates: readonly ClientCandidate[];
  /** The project's application, if the Compose file starts only its dependencies. */
  readonly added: AddedRole | undefined;
  readonly jobs: readonly SetUpJob[];
  readonly databases: readonly DatabaseConnection[];
  /** The one among them that the application needs and the Compose file lacks. */
  readonly addedDatabase: DatabaseConnection | undefined;
  readonly runtime: RuntimeChoice;
  /**
   * A service gets a workload of actions. A cluster or third-party server gets a key-value client.
   */
  readonly isService: boolean;
}

/** Returns undefined if there is no Compose file, or if it has nothing for clients to use. */
export function composeSystemOf(surveyed: ProjectSurvey): ComposeSystem | undefined {
  const { compose, findings, application, host } = surveyed;
  if (compose === undefined || compose.roles.length === 0) return undefined;
  const { roles } = compose;
  const candidates = candidatesOf(surveyed, compose);
  const clients = candidates[0]?.name;
  if (clients === undefined) return undefined;
  // Undefined if clients use the project's application and Compose does not start it. The
  // application is then added as a role.
  const clientRole = roles.find(({ name }) => name === clients);
  const addedDatabase = missingDatabase(surveyed, compose, clientRole);
  const databases = [...roles.map(({ database }) => database), addedDatabase].filter(
    (each) => each !== undefined,
  );
  // What the host must have to run each role, such as Node.js or a Docker image.
  const needs = new Map(roles.map(({ name, need }) => [name, need]));
  if (clientRole === undefined) needs.set(clients, needOfAddedRole(surveyed));
  if (addedDatabase) needs.set(addedDatabase.host, addedDatabase.kind);
  const runtime = chooseRuntime(host, needs, (clientRole ?? findings.image) !== undefined);
  // Set-up jobs need an SQL database, and a name that no role has taken.
  const jobs = ((clientRole ?? application)?.jobs ?? []).filter(
    ({ name }) => hasSql(databases) && !needs.has(name),
  );
  const otherServers = roles.filter(({ port, database }) => port && !database);
  const addresses = otherServers.map(({ name, port }) => `${name}:${port}`).join(', ');
  const added = {
    name: clients,
    dependsOn: [
      ...roles.filter(({ kind }) => kind !== 'own').map(({ name }) => name),
      ...(addedDatabase ? [addedDatabase.host] : []),
    ],
    databases,
    jobs,
    unconnected: addresses === '' ? [] : [`the variables that point it to ${addresses}`],
    sharesData: compose.stock.length > 0 || addedDatabase !== undefined,
    usesDocker: runtime.usesDocker,
  };
  return {
    compose,
    clients,
    candidates,
    added: clientRole ? undefined : added,
    jobs,
    databases,
    addedDatabase,
    runtime,
    isService: surveyed.kind !== 'cluster',
  };
}

/** The application's SQL database, if no service of the Compose file may be its database. */
function missingDatabase(
  { storage, isWeb }: ProjectSurvey,
  { roles, stock }: ComposeSurvey,
  clientRole: ComposeRole | undefined,
): DatabaseConnection | undefined {
  const kind = (['postgres', 'mysql'] as const).find((each) =>
    storage.stores.some(({ value }) => value === each),
  );
  const hasDatabase =
    stock.some(({ value }) => ['postgresql', 'mariadb', 'mongodb'].includes(value.example)) ||
    roles.some(
      ({ name, origin, ports }) =>
        /(^|[^a-z])(db|database|pg)($|[^a-z])|sql|postgres|maria|cockroach|oracle/i.test(
          `${name} ${origin}`,
        ) || ports.some((port) => port === 5432 || port === 3306),
    );
  const isApplication =
    clientRole === undefined || (isWeb && clientRole.kind === 'own' && !clientRole.isCluster);
  return kind && isApplication && !hasDatabase ? defaultDatabases[kind] : undefined;
}

/** Whether a Compose service gets jobs or a database, which are in a second Compose file. */
export const needsSetUpServices = ({ added, jobs, addedDatabase }: ComposeSystem): boolean =>
  added === undefined && (jobs.length > 0 || addedDatabase !== undefined);

export const needsSecondFile = (system: ComposeSystem): boolean =>
  needsSetUpServices(system) || system.compose.builds.size > 0;

/**
 * The roles that clients might use, likeliest first. It considers the project's own code, or else
 * third-party programs such as proxies. Of those it keeps the one that the user chose, or all whose
 * score is close to the best.
 */
function candidatesOf(surveyed: ProjectSurvey, compose: ComposeSurvey): readonly ClientCandidate[] {
  const own = rankedRoles(compose, 'own');
  const infrastructure = rankedRoles(compose, 'infrastructure');
  // PHP-FPM speaks FastCGI, so clients need the web server in front of it.
  const webServers = /\bfpm\b/.test(own[0]?.origin ?? '')
    ? infrastructure.filter(({ origin }) => /nginx|caddy|httpd/.test(origin))
    : [];
  const likely = [...own, ...uncomposedApplication(surveyed, compose)].toSorted(
    (a, b) => b.score - a.score,
  );
  const all: readonly ClientCandidate[] =
    [webServers, likely].find(({ length }) => length > 0) ?? infrastructure;
  return all.filter(({ name, score }) =>
    surveyed.clients === undefined
      ? score >= all[0]!.score - ambiguityMargin
      : name === surveyed.clients,
  );
}

/** The project's application as a candidate, unless a Compose service already runs it. */
function uncomposedApplication(
  { name, application, findings, api }: ProjectSurvey,
  compose: ComposeSurvey,
): ClientCandidate[] {
  const own = rankedRoles(compose, 'own');
  const folder = application?.folder ?? '.';
  // A service runs the application if it has the project's name, has that name in its image, is a
  // cluster, or is built from the application's folder.
  const isRunByCompose = own.some(
    ({ name: role, origin, source, isCluster }) =>
      role === name ||
      `-${origin.replaceAll(/[/:_]/g, '-')}-`.includes(`-${name}-`) ||
      isCluster ||
      (source !== undefined && (folder === '.' || source === '.' || source === folder)),
  );
  // Without a manifest or an entry file, a Dockerfile or an OpenAPI file also shows that there is
  // an application, unless Compose runs code of the project.
  const described = own.length === 0 ? (findings.image ? 'Dockerfile' : api?.file) : undefined;
  const evidenceFile = application?.manifest ?? findings.program?.value ?? described;
  if (evidenceFile === undefined || isRunByCompose) return [];
  const isTaken = compose.roles.some((role) => role.name === name);
  return [
    {
      name: isTaken ? `${name}-server` : name,
      origin: `${evidenceFile}, not in ${compose.file}`,
      port: findings.ports?.value[0],
      score: uncomposedScore,
    },
  ];
}

export const candidateText = ({ name, origin, port }: ClientCandidate): string =>
  `${name} (${origin}${port === undefined ? '' : `, port ${port}`})`;
