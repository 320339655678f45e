/** Generates a new `dsp.config.ts` for a service without a Compose file. */
import { readyMadeFor } from '../../compose/project/images.ts';
import {
  type AddedRole,
  appLines,
  databaseLines,
  hasSql,
  needOfAddedRole,
  roleLines,
} from './added-role.ts';
import { defaultDatabases } from './database.ts';
import { chooseRuntime, type RuntimeChoice } from './runtime.ts';
import { serviceLines } from './service-workload.ts';
import type { ProjectSurvey } from './survey.ts';

/**
 * The service's role. Its database drivers (`stock`) determine which databases it gets. A server
 * for which dsp has no ready-made role is left to the user.
 */
export function serviceRoleOf(surveyed: ProjectSurvey): AddedRole & RuntimeChoice {
  const { stock, application, findings } = surveyed;
  // The ready-made kind of each stock server, or undefined.
  const kinds = stock.map(({ value }) => readyMadeFor(value.images[0]));
  const all = kinds.flatMap((kind) => (kind === undefined ? [] : [defaultDatabases[kind]]));
  // Keep one database for each host name: PostgreSQL and MySQL are both called `db`.
  const databases = all.filter(
    ({ host }, index) => all.findIndex((each) => each.host === host) === index,
  );
  const needs = new Map([
    ...databases.map(({ host, kind }) => [host, kind] as const),
    ['api', needOfAddedRole(surveyed)] as const,
  ]);
  return {
    name: 'api',
    dependsOn: databases.map(({ host }) => host),
    databases,
    sharesData: hasSql(databases),
    jobs: hasSql(databases) ? (application?.jobs ?? []) : [],
    unconnected: stock
      .filter((_, index) => kinds[index] === undefined)
      .map(({ value }) => `a role for ${value.title}, and a variable that points to it`),
    ...chooseRuntime(surveyed.host, needs, findings.image !== undefined),
  };
}

/** The text of the file: the databases, the service's role and jobs, and its workload. */
export function serviceScaffold(surveyed: ProjectSurvey): string {
  const role = serviceRoleOf(surveyed);
  const { databases, jobs } = role;
  const imports = [
    'defineConfig',
    'defineSystem',
    'defineWorkload',
    ...databases.map(({ kind }) => kind),
  ];
  return `${serviceHeading(surveyed, 'guides/roles.md')}
import { ${imports.join(', ')} } from 'dsp-harness';

${appLines(surveyed, role)}const server = defineSystem({
  roles: {
${databaseLines(databases, jobs)}${roleLines(surveyed, role)}  },
});

${serviceLines(surveyed, role.usesDocker ? ["runtime: 'docker'"] : [], databases)}
`;
}

export const serviceHeading = ({ name }: ProjectSurvey, page: string): string =>
  `// How dsp starts ${name}, what its clients do, and what must hold.
// What is left to do is marked FILL IN.
// See docs/${page} and docs/guides/actions.md of dsp-harness.`;
