/** `postgres()`: a ready-made role with one PostgreSQL server. */
import { readFileSync } from 'node:fs';
import { messageOf, usageError } from '../../core/errors.ts';
import { traitsOf } from '../../core/model/runtime-traits.ts';
import type { Address } from '../../core/seams/system.ts';
import { refuseUnsteppable } from '../../simulator/stepping/steppable.ts';
import type { Extension } from '../../compose/project/images.ts';
import type { RoleDefinition } from '../../config/definitions/define-role.ts';
import type { StatusContext } from '../../config/definitions/define-server.ts';
import { firstReply } from './first-reply.ts';
import { flushPostgres } from './flush.ts';
import { initMounts, initVariables, type ServiceVariables } from './init-files.ts';
import {
  checkRoleOptions,
  validatedPort,
  databaseSettingsOf,
  type DatabaseSettings,
  type SqlOptions,
} from './options.ts';
import { asProcess } from './postgres-process.ts';
import { findPostgres } from './postgres-programs.ts';
import { postgresStandby, type Primary } from './postgres-standby.ts';
import {
  postgresFlags,
  postgresTemplate,
  postgresImageVariables,
  type Account,
  type TemplateContent,
  type ImageScript,
} from './postgres-template.ts';
import { shortVersion, versionOf } from './setup.ts';
import { fromTemplate, startPeriodMs } from './template-role.ts';
import { urlOf } from './url.ts';

/** The options of the ready-made role `postgres`. */
export interface PostgresOptions extends SqlOptions {
  /** The superuser [postgres]. */
  readonly user?: string | undefined;
  /** Without one, every connection is trusted. */
  readonly password?: string | undefined;
  /** Created at the start; `init` runs in it [the user's name]. */
  readonly database?: string | undefined;
  /** The number of streaming standbys. For the role `db` they are the role `db-replica` [0]. */
  readonly replicas?: number | undefined;
}

/** The installed PostgreSQL, or the official image under Docker. It is empty in each run. */
export function postgres(given: PostgresOptions = {}): RoleDefinition {
  return postgresService(given, {});
}

/** The additional options of a role that comes from a Compose service. */
export interface PostgresService {
  readonly variables?: ServiceVariables | undefined;
  readonly extension?: Extension;
  readonly script?: ImageScript;
  /** Another service of the project is its standby. */
  readonly hasStandby?: boolean;
}

/** Like `postgres`, with the additional options of a Compose service. */
export function postgresService(
  given: PostgresOptions,
  { variables, extension, script, hasStandby = false }: PostgresService,
): RoleDefinition {
  checkRoleOptions('postgres', given, [
    'image',
    'init',
    'settings',
    'user',
    'password',
    'database',
    'replicas',
  ]);
  const { user = 'postgres', password = '', database = user, init, replicas = 0 } = given;
  const replicates = hasStandby || replicas > 0;
  const account: Account = { user, password, database };
  const port = validatedPort('postgres', databaseSettingsOf(given, {})['port'] ?? 5432);
  const flush = (address: Address) => flushPostgres(address, account);
  // For the simulator, which steps the real server: its processes take turns in virtual time.
  const stepped = {
    protocol: 'postgresql',
    secrets: [password],
    refusesRoot: true,
    flush,
  } as const;
  const shared = {
    image: given.image ?? 'postgres:17',
    probe: 'postgresql',
    readyMade: true,
    // As in the official image. After SIGTERM it would wait until all its clients have left.
    stopSignal: 'SIGINT',
    dataFolder: '/var/lib/postgresql/data',
    ready: (address, context) => acceptsSessions(address, account, context),
    url: (address) => urlOf('postgres', address, account),
  } satisfies RoleDefinition;
  const primary: Primary = {
    shared,
    account,
    port,
    settings: (options) => databaseSettingsOf(given, options),
    findServer: (signal) => findPostgres(given.image, extension, signal),
  };
  return {
    ...shared,
    ports: { client: port },
    standbys: { count: replicas, define: (options) => postgresStandby(primary, options) },
    // Outside Docker, nodes run the installed server on a copy of a template, a cached data folder.
    ...fromTemplate(given, stepped, async (preparation) => {
      const { settings, isSimulated, signal, note } = preparation;
      const server = await primary.findServer(signal);
      if (isSimulated) refuseUnsteppable(server);
      const version = shortVersion(await versionOf(server, signal), 'PostgreSQL');
      if (given.image !== undefined) note?.(`${version} stands in for ${given.image}`);
      const content = {
        account,
        settings,
        init,
        script,
        ...initVariables(init, variables),
        ...(isSimulated && { isSimulated }),
        ...(replicates && forStandbys(settings)),
      };
      return {
        version,
        template: await postgresTemplate(server, content, signal, preparation),
        command(node, dataFolder) {
          const overrides = {
            port,
            listen_addresses: node.listenHost,
            unix_socket_directories: '',
          };
          const command = [server, ...postgresFlags(content.settings), ...postgresFlags(overrides)];
          if (isSimulated)
            return [...command, ...postgresFlags(steppedSettings(version)), '-D', dataFolder];
          return asProcess(node, dataFolder, command);
        },
      };
    }),
    // PGDATA is explicit because its default differs between versions of the image.
    environment: ({ runtime, dataFolder }) =>
      traitsOf(runtime).usesImages
        ? {
            ...postgresImageVariables(account),
            PGDATA: `${dataFolder}/db`,
            ...(replicates && withoutStandbys),
          }
        : {},
    container: ({ options }) => ({
      command: ['postgres', ...postgresFlags(databaseSettingsOf(given, options))],
      files: initMounts(init),
      startPeriodMs,
    }),
  };
}

/**
 * A standby adds its access rule to the file in the data folder. So a primary gets a copy of the
 * user's `hba_file` there, and the user's file is never written.
 */
function forStandbys({
  hba_file: path,
  ...settings
}: DatabaseSettings): Pick<TemplateContent, 'settings' | 'primary'> {
  if (path === undefined) return { settings, primary: {} };
  try {
    return { settings, primary: { accessRules: readFileSync(String(path), 'utf8') } };
  } catch (cause) {
    throw usageError(`postgres(): cannot read the hba_file: ${messageOf(cause)}`);
  }
}

/** The image's init scripts run before any standby exists, so they must not wait for one. */
const withoutStandbys = { PGOPTIONS: '-c synchronous_commit=local' };

/** For the simulator: shared memory that ends with the server, and no I/O between its turns. */
const steppedSettings = (version: string): DatabaseSettings => ({
  shared_memory_type: 'mmap',
  dynamic_shared_memory_type: 'mmap',
  huge_pages: 'off',
  ...(Number.parseInt(version.split(' ')[1]!, 10) >= 18 && { io_method: 'sync' }),
});

/**
 * Sends a StartupMessage, as pg_isready does. The probe is not enough, because the server also
 * responds to an SSLRequest during crash recovery.
 */
async function acceptsSessions(
  address: Address,
  { user, database }: Account,
  context: StatusContext,
): Promise<void> {
  // Four bytes for the length, the protocol version 3.0, and the parameters.
  const message = Buffer.from(`\0\0\0\0\0\x03\0\0user\0${user}\0database\0${database}\0\0`);
  message.writeInt32BE(message.length);
  // An ErrorResponse begins with `E` and ends with two zero bytes. Any other reply means ready.
  const isComplete = (reply: string): boolean => !reply.startsWith('E') || reply.endsWith('\0\0');
  const reply = await firstReply(address, message, isComplete, context);
  // After the type byte and the length come fields: `C` is the SQLSTATE, and `M` the message.
  const fields = reply.slice(5).split('\0');
  if (fields.includes(`C${cannotConnectNow}`))
    throw new Error(fields.find((field) => field.startsWith('M'))?.slice(1));
}

/** The SQLSTATE of a server that is starting, recovering or shutting down. */
const cannotConnectNow = '57P03';
