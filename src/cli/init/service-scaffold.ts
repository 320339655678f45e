/** The text of a new `dsp.config.ts` for a service without a Compose file. */
import { fillIn, source } from './scaffold.ts';
import { serviceLines } from './service-workload.ts';
import type { Survey } from './survey.ts';
import { printed, quoted } from './typescript.ts';

/**
 * A server is taken for a member of a cluster only if nothing is known about it, or if all that is
 * known is an image with several ports.
 */
export const isService = ({ api, findings: { command, image, ports } }: Survey): boolean =>
  api !== undefined ||
  command !== undefined ||
  (image !== undefined && (ports?.value.length ?? 0) < 2);

/** The ready-made role for the driver of a stock server, by the name of that server's example. */
const databases = new Map([
  [
    'postgresql',
    {
      role: 'db',
      make: 'postgres',
      variable: 'DATABASE_URL',
      url: 'postgres://postgres@db/postgres',
    },
  ],
  ['mariadb', { role: 'db', make: 'mysql', variable: 'DATABASE_URL', url: 'mysql://root@db/app' }],
  ['valkey', { role: 'cache', make: 'redis', variable: 'REDIS_URL', url: 'redis://cache' }],
]);

/** One for each role. */
export function databasesOf({ stock }: Survey) {
  const all = stock.flatMap(({ value, from }) => {
    const database = databases.get(value.example);
    return database === undefined ? [] : [{ ...database, from, server: value }];
  });
  return all.filter(({ role }, at) => all.findIndex((each) => each.role === role) === at);
}

export function serviceScaffold(surveyed: Survey): string {
  const { command, image } = surveyed.findings;
  const used = databasesOf(surveyed);
  const imports = [
    'defineConfig',
    'defineSystem',
    'defineWorkload',
    ...used.map(({ make }) => make),
  ];
  const roles = used.flatMap(({ role, make, from }) => [
    role === 'db'
      ? fillIn(`init: 'schema.sql', unless the service creates its tables`)
      : source({ from, value: role }),
    `${role}: ${make}(${make === 'mysql' ? "{ database: 'app' }" : ''}),`,
  ]);
  const lines = [...roles, 'api: {', ...apiLines(surveyed).map((line) => `  ${line}`), '},'];
  return `${serviceHeading(surveyed, 'roles.md')}
import { ${imports.join(', ')} } from 'dsp-harness';

const server = defineSystem({
  roles: {
${lines.map((line) => `    ${line}\n`).join('')}  },
});

${serviceLines(surveyed, command === undefined && image !== undefined ? ["runtime: 'docker'"] : [])}
`;
}

export const serviceHeading = ({ name }: Survey, page: string): string =>
  `// How dsp starts ${name}, what its clients do, and what must hold.
// What is left to do is marked FILL IN. See docs/${page} and docs/actions.md of dsp-harness.`;

function apiLines(surveyed: Survey): string[] {
  const { command, image, ports, dataFolder } = surveyed.findings;
  const used = databasesOf(surveyed);
  const port = ports?.value[0] ?? 8080;
  const environment = new Map([
    ['PORT', String(port)],
    ...used.map(({ variable, url }) => [variable, url] as const),
  ]);
  const others = surveyed.stock.filter(({ value }) => !used.some(({ server }) => server === value));
  return [
    ...(image ? [source(image), `image: ${quoted(image.value)},`] : []),
    ...(command ? [source(command), `command: ${printed(command.value, '      ')},`] : []),
    ...((command ?? image) ? [] : [fillIn('what starts the service'), "command: ['./my-server'],"]),
    ...(used.some(({ role }) => role === 'db')
      ? ['count: 2,']
      : [
          '// With count: 2, requests race between instances. They must share their data for that.',
        ]),
    ...(used.length > 0 ? [`dependsOn: ${printed(used.map(({ role }) => role))},`] : []),
    ...others.map(({ value }) =>
      fillIn(`a role for ${value.title}, and a variable that points to it`),
    ),
    ...(used.length > 0
      ? [fillIn('the names that it reads. Otherwise it may use the database in your .env')]
      : []),
    `environment: ${printed(environment, '      ', 80)},`,
    ports ? source(ports) : fillIn('where it listens, unless it reads PORT'),
    `ports: { client: ${port} },`,
    'privateFiles: true, // It writes to a copy of this folder.',
    ...(dataFolder ? [source(dataFolder), `dataFolder: ${quoted(dataFolder.value)},`] : []),
  ];
}
