/** Decides what clients use beside a Compose file, and what must be added to that file's roles. */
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
  /** The likeliest first. There are several if the choice is in doubt. */
  readonly candidates: readonly Candidate[];
  /** The folder's application, if the Compose file only has what that needs. */
  readonly added: AddedRole | undefined;
  readonly jobs: readonly SetUpJob[];
  readonly databases: readonly Database[];
  readonly runtime: RuntimeChoice;
  /** Clients get actions. A cluster or a stock program gets a key-value client instead. */
  readonly isService: boolean;
}

/** Undefined without a Compose file, or with one that has only databases and nothing uses them. */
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
  const hasOwn = roles.some(({ kind, origin }) => kind === 'own' || origin.startsWith('built '));
  const isService = !role || surveyed.api !== undefined || (hasOwn && !role.isCluster);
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
  const stock = ranked(compose, 'infrastructure');
  // PHP-FPM speaks FastCGI, so clients need the web server in front of it.
  const front = /\bfpm\b/.test(own[0]?.origin ?? '')
    ? stock.filter(({ origin }) => /nginx|caddy|httpd/.test(origin))
    : [];
  const likely = [...own, ...outside(surveyed, compose)].toSorted((a, b) => b.score - a.score);
  const all: readonly Candidate[] = [front, likely].find(({ length }) => length > 0) ?? stock;
  return all.filter(({ name, score }) =>
    surveyed.clients === undefined
      ? score >= all[0]!.score - doubtMargin
      : name === surveyed.clients,
  );
}

/** The folder's application, unless a service runs it. */
function outside(
  { name, application, findings, api }: Survey,
  compose: ComposeSurvey,
): Candidate[] {
  const own = ranked(compose, 'own');
  const folder = application?.folder ?? '.';
  const isInside = own.some(
    ({ name: role, origin, source, isCluster }) =>
      role === name ||
      `-${origin.replaceAll(/[/:_]/g, '-')}-`.includes(`-${name}-`) ||
      isCluster ||
      (source !== undefined && (folder === '.' || source === '.' || source === folder)),
  );
  const described = own.length === 0 ? (findings.image ? 'Dockerfile' : api?.file) : undefined;
  const from = application?.manifest ?? findings.program?.value ?? described;
  if (from === undefined || isInside) return [];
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
