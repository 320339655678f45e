/**
 * Plans the system for a project with a Compose file: which role clients connect to, whether the
 * application must be added as a role, which jobs set up its database, and which runtime to use.
 */
import { type AddedRole, hasSql, needOfAdded } from './added-role.ts';
import type { SetUpJob } from './application.ts';
import { type ComposeRole, type ComposeSurvey, ranked } from './compose.ts';
import type { Database } from './database.ts';
import { chooseRuntime, type RuntimeChoice } from './runtime.ts';
import type { Survey } from './survey.ts';
import { doubtMargin, outsideScore } from './target.ts';

export type Candidate = Pick<ComposeRole, 'name' | 'origin' | 'port' | 'score'>;

export interface ComposeSystem {
  readonly compose: ComposeSurvey;
  /** The role that clients use. */
  readonly clients: string;
  /**
   * The roles that clients might use, likeliest first. There are several if the choice is unclear.
   */
  readonly candidates: readonly Candidate[];
  /** The project's application, if the Compose file starts only its dependencies. */
  readonly added: AddedRole | undefined;
  readonly jobs: readonly SetUpJob[];
  readonly databases: readonly Database[];
  readonly runtime: RuntimeChoice;
  /**
   * A service gets a workload of actions. A cluster or third-party server gets a key-value client.
   */
  readonly isService: boolean;
}

/** Returns undefined if there is no Compose file, or if it has nothing for clients to use. */
export function composeSystemOf(surveyed: Survey): ComposeSystem | undefined {
  const { compose, findings, application, host } = surveyed;
  if (compose === undefined || compose.roles.length === 0) return undefined;
  const { roles } = compose;
  const candidates = candidatesOf(surveyed, compose);
  const clients = candidates[0]?.name;
  if (clients === undefined) return undefined;
  const role = roles.find(({ name }) => name === clients);
  const databases = roles.flatMap(({ database }) => database ?? []);
  const needs = new Map(roles.map(({ name, need }) => [name, need]));
  if (role === undefined) needs.set(clients, needOfAdded(surveyed));
  const runtime = chooseRuntime(host, needs, (role ?? findings.image) !== undefined);
  const jobs = ((role ?? application)?.jobs ?? []).filter(
    ({ name }) => hasSql(databases) && !needs.has(name),
  );
  const others = roles.filter(({ port, database }) => port && !database);
  const addresses = others.map(({ name, port }) => `${name}:${port}`).join(', ');
  const added = {
    name: clients,
    dependsOn: roles.filter(({ kind }) => kind !== 'own').map(({ name }) => name),
    databases,
    jobs,
    open: addresses === '' ? [] : [`the variables that point it to ${addresses}`],
    sharesData: compose.stock.length > 0,
    usesDocker: runtime.usesDocker,
  };
  const hasProjectCode = roles.some(
    ({ kind, origin }) => kind === 'own' || origin.startsWith('built '),
  );
  const isService = !role || surveyed.api !== undefined || (hasProjectCode && !role.isCluster);
  return {
    compose,
    clients,
    candidates,
    added: role ? undefined : added,
    jobs,
    databases,
    runtime,
    isService,
  };
}

function candidatesOf(surveyed: Survey, compose: ComposeSurvey): readonly Candidate[] {
  const own = ranked(compose, 'own');
  const infrastructure = ranked(compose, 'infrastructure');
  // PHP-FPM speaks FastCGI, so clients need the web server in front of it.
  const webServers = /\bfpm\b/.test(own[0]?.origin ?? '')
    ? infrastructure.filter(({ origin }) => /nginx|caddy|httpd/.test(origin))
    : [];
  const likely = [...own, ...uncomposedApplication(surveyed, compose)].toSorted(
    (a, b) => b.score - a.score,
  );
  const all: readonly Candidate[] =
    [webServers, likely].find(({ length }) => length > 0) ?? infrastructure;
  return all.filter(({ name, score }) =>
    surveyed.clients === undefined
      ? score >= all[0]!.score - doubtMargin
      : name === surveyed.clients,
  );
}

/** The project's application as a candidate, unless a Compose service already runs it. */
function uncomposedApplication(
  { name, application, findings, api }: Survey,
  compose: ComposeSurvey,
): Candidate[] {
  const own = ranked(compose, 'own');
  const folder = application?.folder ?? '.';
  const isRunByCompose = own.some(
    ({ name: role, origin, source, isCluster }) =>
      role === name ||
      `-${origin.replaceAll(/[/:_]/g, '-')}-`.includes(`-${name}-`) ||
      isCluster ||
      (source !== undefined && (folder === '.' || source === '.' || source === folder)),
  );
  const described = own.length === 0 ? (findings.image ? 'Dockerfile' : api?.file) : undefined;
  const from = application?.manifest ?? findings.program?.value ?? described;
  if (from === undefined || isRunByCompose) return [];
  const isTaken = compose.roles.some((role) => role.name === name);
  return [
    {
      name: isTaken ? `${name}-server` : name,
      origin: `${from}, not in ${compose.file}`,
      port: findings.ports?.value[0],
      score: outsideScore,
    },
  ];
}

export const candidateText = ({ name, origin, port }: Candidate): string =>
  `${name} (${origin}${port === undefined ? '' : `, port ${port}`})`;
