/**
 * Finds the user and password for a stock client in the servers' settings. A secret from an env
 * file or the shell is not copied: the configuration reads it from there.
 */
import { join, relative } from 'node:path';
import { parseEnv } from 'node:util';
import type { StockClientName, StockClientSettings } from '../../../../core/model/stock-clients.ts';
import { readProjectFile } from '../../project-files.ts';
import { type Literal, quotedSource, RawCode } from '../../typescript.ts';
import type { ClusterFile } from './cluster-file.ts';
import { isSentinel } from './client-port.ts';
import type { ServiceFacts } from './service-facts.ts';

/** Patterns for the text before each setting's value. A login counts if its secret is found. */
type Login = Partial<Record<keyof StockClientSettings, string>>;

const redisLogins: readonly Login[] = [
  { password: 'requirepass +' },
  { password: '^(?:REDIS|VALKEY)_PASSWORD=' },
];

/** The most privileged login comes first, because the clients create their tables and topics. */
const logins: Readonly<Record<StockClientName, readonly Login[]>> = {
  etcd: [{ password: '^ETCD_ROOT_PASSWORD=' }],
  redis: redisLogins,
  'redis-cluster': redisLogins,
  nats: [{ user: '--user[= ]', password: '--pass[= ]' }, { token: '--auth[= ]' }],
  kafka: [{ user: '^KAFKA_CLIENT_USERS=', password: '^KAFKA_CLIENT_PASSWORDS=' }],
  zookeeper: [],
  postgresql: [
    { user: '^PATRONI_SUPERUSER_USERNAME=', password: '^PATRONI_SUPERUSER_PASSWORD=' },
    { user: '^PGUSER_SUPERUSER=', password: '^PGPASSWORD_SUPERUSER=' },
    {
      user: String.raw`superuser:\s+username: *`,
      password: String.raw`superuser:\s+(?:username:.*\s+)?password: *`,
    },
    { password: '^POSTGRES(?:QL)?_POSTGRES_PASSWORD=' },
    {
      user: '^POSTGRES(?:QL)?_USER(?:NAME)?=',
      password: '^POSTGRES(?:QL)?_PASSWORD=',
      database: '^POSTGRES(?:QL)?_(?:DB|DATABASE)=',
    },
    { user: '^POSTGRES_USER=' },
  ],
  mysql: [
    { password: '^(?:MYSQL|MARIADB)_ROOT_PASSWORD=' },
    {
      user: '^(?:MYSQL|MARIADB)_USER=',
      password: '^(?:MYSQL|MARIADB)_PASSWORD=',
      database: '^(?:MYSQL|MARIADB)_DATABASE=',
    },
  ],
};

export interface Credentials {
  readonly settings: ReadonlyMap<string, Literal>;
  /** The code that the settings need. */
  readonly preamble: readonly string[];
}

export function credentialsOf(
  client: StockClientName,
  cluster: ClusterFile,
  root: string,
): Credentials {
  const { members, product } = cluster.store;
  const found = loginOf(
    logins[client],
    members.filter((member) => !isSentinel(member)),
  );
  if (product?.user !== undefined && !found.has('user')) found.set('user', product.user);
  const sentinelPassword = valueAfter(
    '(?:requirepass +|_SENTINEL_PASSWORD=)',
    members.filter(isSentinel),
  );
  if (client === 'redis' && sentinelPassword) found.set('sentinelPassword', sentinelPassword);
  const settings = new Map(
    Array.from(found, ([name, value]): [string, Literal] => [
      name,
      /password|token/i.test(name) ? secretCode(value, cluster, root) : value,
    ]),
  );
  const readsFile = settings
    .values()
    .some((value) => value instanceof RawCode && value.text.startsWith('envFile'));
  return { settings, preamble: readsFile ? envFileReader : [] };
}

function loginOf(
  candidates: readonly Login[],
  servers: readonly ServiceFacts[],
): Map<string, string> {
  for (const login of candidates) {
    const found = new Map<string, string>();
    for (const [name, prefix] of Object.entries(login)) {
      const value = valueAfter(prefix, servers);
      if (value !== undefined) found.set(name, value);
    }
    if (login.password === undefined ? found.size > 0 : found.has('password')) return found;
  }
  return new Map();
}

function valueAfter(prefix: string, servers: readonly ServiceFacts[]): string | undefined {
  // A variable's value is the rest of its line, and any other is one word.
  const value = prefix.startsWith('^') ? '(.+)' : String.raw`["']?([^\s"']+)`;
  for (const { settings, environment } of servers) {
    const found = new RegExp(prefix + value, 'm').exec(settings)?.[1];
    const variable = /^\$\{?(\w+)\}?$/.exec(found ?? '')?.[1];
    if (found !== undefined && !found.startsWith('--'))
      return variable === undefined ? found : environment[variable];
  }
  return undefined;
}

const envFileReader = [
  "import { readFileSync } from 'node:fs';",
  "import { parseEnv } from 'node:util';",
  '',
  "const envFile = (path: string) => parseEnv(readFileSync(`${import.meta.dirname}/${path}`, 'utf8'));",
];

function secretCode(
  secret: string,
  { file, project, missing }: ClusterFile,
  root: string,
): Literal {
  const composeText = readProjectFile(join(root, file)) ?? '';
  const namesIn = (variables: NodeJS.Dict<string>): string[] =>
    Object.keys(variables).filter((name) => variables[name] === secret);
  const inShell = namesIn(process.env).find((name) => composeText.split(/\W+/).includes(name));
  if (inShell !== undefined) return new RawCode(`process.env[${quotedSource(inShell)}]`);
  for (const path of [
    ...project.services.flatMap(({ envFiles }) => envFiles),
    join(project.folder, '.env'),
  ]) {
    const envFile = relative(root, path);
    const text = readProjectFile(join(root, missing.get(envFile)?.[0] ?? envFile)) ?? '';
    const names = namesIn(parseEnv(text));
    const name = names.find((each) => /pass|token/i.test(each)) ?? names[0];
    if (name !== undefined)
      return new RawCode(`envFile(${quotedSource(envFile)})[${quotedSource(name)}]`);
  }
  const isInProject =
    composeText.includes(secret) ||
    project.services.every(
      (service) => !JSON.stringify(service).includes(JSON.stringify(secret).slice(1, -1)),
    );
  // Otherwise it was put together from variables, which may be private.
  return isInProject ? secret : new RawCode("process.env['STORE_PASSWORD'] /* FILL IN: set it */");
}
