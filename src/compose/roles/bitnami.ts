/**
 * Translates a service of Bitnami's PostgreSQL image that takes part in replication into one of the
 * official image, which a ready-made role can replace.
 */
import { present } from '../../core/data/present.ts';
import type { ImageScript } from '../../services/databases/postgres-template.ts';
import type { Service } from '../project/service.ts';

export interface BitnamiServer {
  /** Present for a standby. */
  readonly primaryHost: string | undefined;
  /** The same server in the terms of the official image. */
  readonly official: Service;
  /** Creates the accounts besides the service's own. */
  readonly script: ImageScript;
  /** The password of `postgres`, if the service's own account is another. */
  readonly adminPassword: string | undefined;
}

/** Undefined for another image, a server without a replication mode, or a changed command. */
export function bitnamiServerOf(service: Service): BitnamiServer | undefined {
  const { image = '', build, command, entrypoint } = service;
  if (!/(^|\/)bitnami\w*\/postgresql([:@]|$)/.test(image) || (build ?? command ?? entrypoint))
    return undefined;
  const rest = { ...service.environment };
  // Removes the variable from `rest`. The image accepts both prefixes.
  const take = (...names: readonly string[]): string | undefined => {
    const spellings = names.flatMap((name) => [`POSTGRESQL_${name}`, `POSTGRES_${name}`]);
    const value = spellings.map((name) => rest[name]).find(Boolean);
    for (const name of spellings) delete rest[name];
    return value;
  };
  const mode = take('REPLICATION_MODE');
  const primaryHost = take('MASTER_HOST');
  if (mode !== 'master' && (mode !== 'slave' || primaryHost === undefined)) return undefined;
  take('MASTER_PORT_NUMBER');
  delete rest['ALLOW_EMPTY_PASSWORD'];
  const user = take('USERNAME', 'USER') ?? 'postgres';
  const postgresPassword = take('POSTGRES_PASSWORD');
  const adminPassword = user === 'postgres' ? undefined : postgresPassword;
  const variables = present({
    POSTGRES_USER: user,
    POSTGRES_PASSWORD: take('PASSWORD'),
    POSTGRES_PASSWORD_FILE: take('PASSWORD_FILE'),
    POSTGRES_DB: take('DATABASE', 'DB') ?? 'postgres',
    PGPORT: take('PORT_NUMBER'),
  });
  const synchronous = Number(take('NUM_SYNCHRONOUS_REPLICAS') ?? 0);
  const commitMode = take('SYNCHRONOUS_COMMIT_MODE');
  const settings = present({
    max_connections: take('MAX_CONNECTIONS'),
    wal_level: take('WAL_LEVEL'),
    fsync: take('FSYNC'),
    ...(synchronous > 0 && {
      synchronous_standby_names: `${synchronous} (*)`,
      synchronous_commit: commitMode,
    }),
  });
  const accounts = [
    user === 'postgres' ? '' : createRole('postgres', 'SUPERUSER', adminPassword),
    createRole(take('REPLICATION_USER'), 'REPLICATION', take('REPLICATION_PASSWORD'), [
      user,
      'postgres',
    ]),
  ];
  const flags = Object.entries(settings).flatMap(([name, value]) => ['-c', `${name}=${value}`]);
  return {
    primaryHost: mode === 'slave' ? primaryHost : undefined,
    official: {
      ...service,
      environment: { ...rest, ...variables },
      command: ['postgres', ...flags],
    },
    script: { sql: accounts.join(''), position: 0 },
    adminPassword,
  };
}

function createRole(
  name: string | undefined,
  attribute: string,
  password: string | undefined,
  existing: readonly string[] = [],
): string {
  if (name === undefined || existing.includes(name)) return '';
  const literal = password === undefined ? 'NULL' : `'${password.replaceAll("'", "''")}'`;
  return `CREATE ROLE "${name.replaceAll('"', '""')}" LOGIN ${attribute} PASSWORD ${literal};\n`;
}
