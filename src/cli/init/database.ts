/** Derives the environment variables that connect an application to the databases of a run. */
import type { ReadyMade } from '../../compose/project/images.ts';
import type { Service } from '../../compose/project/service.ts';
import { credentialPlaceholder } from './openapi/security.ts';

export interface DatabaseConnection {
  readonly kind: ReadyMade;
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly password: string;
  readonly name: string;
}

export const defaultDatabases: Readonly<Record<ReadyMade, DatabaseConnection>> = {
  postgres: {
    kind: 'postgres',
    host: 'db',
    port: 5432,
    user: 'postgres',
    password: '',
    name: 'postgres',
  },
  mysql: { kind: 'mysql', host: 'db', port: 3306, user: 'root', password: '', name: 'app' },
  redis: { kind: 'redis', host: 'cache', port: 6379, user: '', password: '', name: '' },
};

/**
 * Reads a database's connection settings from its Compose service. The password is copied only if
 * it appears in `publicText`, because one from `.env` or the shell may be a secret.
 */
export function databaseOf(
  kind: ReadyMade,
  service: Service,
  publicText: string,
): DatabaseConnection {
  const defaults = defaultDatabases[kind];
  const get = (suffix: string): string | undefined =>
    ['POSTGRES', 'MYSQL', 'MARIADB', 'REDIS']
      .map((prefix) => service.environment[`${prefix}_${suffix}`])
      .find(Boolean);
  const user = get('USER') ?? defaults.user;
  // The root password for root, else the user's password, else Redis's `--requirepass`.
  const password =
    (user === 'root' ? get('ROOT_PASSWORD') : undefined) ??
    get('PASSWORD') ??
    /--requirepass[ =]["']?([^\s"']+)/.exec(service.command?.join(' ') ?? '')?.[1] ??
    '';
  const passwordLines = publicText.match(/(?<=PASS|requirepass).*/g) ?? [];
  const isPublic = password === '' || passwordLines.some((line) => line.includes(password));
  const name = get('DB') ?? get('DATABASE') ?? (kind === 'postgres' ? user : '');
  return {
    ...defaults,
    host: service.name,
    user,
    password: isPublic ? password : credentialPlaceholder,
    name,
  };
}

/** How the names of variables for each kind of database begin. */
const prefixes: Readonly<Record<ReadyMade, RegExp>> = {
  postgres: /^(DB_|DATABASE_|POSTGRES(QL)?_|PG_?)/,
  mysql: /^(DB|DATABASE|MYSQL|MARIADB)_/,
  redis: /^(REDIS|VALKEY)_/,
};

/**
 * Returns `DATABASE_URL` or `REDIS_URL`, plus values for those of `names` (the variables in the
 * project's env files) that look like `DB_HOST`, `DB_PORT` and so on.
 */
export function variablesFor(
  database: DatabaseConnection,
  names: readonly string[],
): [string, string][] {
  const { kind, host, port, user, password, name } = database;
  const login = [user, ...(password === '' ? [] : [password])].map(encoded).join(':');
  const address = port === defaultDatabases[kind].port ? host : `${host}:${port}`;
  const url = `${kind}://${login && `${login}@`}${address}${name && `/${encoded(name)}`}`;
  const valueBySuffix: readonly (readonly [RegExp, string])[] = [
    [/^(URL|URI|DSN)$/, url],
    [/^(HOST|HOSTNAME|SERVER)$/, host],
    [/^PORT$/, String(port)],
    [/^USER(NAME)?$/, user],
    [/^PASS(WORD)?$/, password],
    [/^(NAME|DB|DATABASE)$/, kind === 'redis' ? '0' : name],
  ];
  return [kind === 'redis' ? 'REDIS_URL' : 'DATABASE_URL', ...names]
    .filter((variable) => prefixes[kind].test(variable))
    .flatMap((variable) => {
      const part = valueBySuffix.find(([suffix]) =>
        suffix.test(variable.replace(prefixes[kind], '')),
      );
      return part === undefined ? [] : [[variable, part[1]] as [string, string]];
    });
}

const encoded = (text: string): string => encodeURIComponent(text.toWellFormed());

/** The same connection settings under the names that Spring Boot reads. */
export function springVariablesFor(database: DatabaseConnection): [string, string][] {
  const { kind, host, port, user, password, name } = database;
  if (kind === 'redis') {
    const [, url] = variablesFor(database, [])[0]!;
    return [['SPRING_DATA_REDIS_URL', url]];
  }
  return Object.entries({
    SPRING_DATASOURCE_URL: `jdbc:${kind === 'mysql' ? kind : 'postgresql'}://${host}:${port}/${name}`,
    SPRING_DATASOURCE_USERNAME: user,
    SPRING_DATASOURCE_PASSWORD: password,
  });
}
