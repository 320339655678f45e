/** `mysql()`: a ready-made role with one MySQL or MariaDB server. */
import { usageError } from '../../core/errors.ts';
import type { RoleDefinition } from '../define-role.ts';
import { initMounts } from './init-files.ts';
import { findMysql } from './mysql-programs.ts';
import {
  flagsOf,
  mysqlTemplate,
  serverCommand,
  variablesOf,
  type Accounts,
} from './mysql-template.ts';
import { checkOptions, portOf, settingsOf, type SqlOptions } from './options.ts';
import { fromTemplate, startPeriodMs } from './template-role.ts';
import { urlOf } from './url.ts';

export interface MysqlOptions extends SqlOptions {
  /** An account besides root, with all privileges on `database`. It needs a `password`. */
  readonly user?: string | undefined;
  readonly password?: string | undefined;
  /** Without one, root connects with no password. */
  readonly rootPassword?: string | undefined;
  /** Created at the start; `init` runs in it [none]. */
  readonly database?: string | undefined;
}

/** The installed MySQL or MariaDB, or the official image under Docker. It is empty in each run. */
export function mysql(given: MysqlOptions = {}): RoleDefinition {
  const names = ['user', 'password', 'rootPassword', 'database'] as const;
  checkOptions('mysql', given, ['image', 'init', 'settings', ...names]);
  const { init } = given;
  const accounts = accountsOf(given);
  const { rootPassword, database, other = { user: 'root', password: rootPassword } } = accounts;
  const port = portOf('mysql', settingsOf(given, {})['port'] ?? 3306);
  return {
    image: given.image ?? 'mysql:8.4',
    ports: { client: port },
    // The server sends its greeting only after crash recovery, so the probe also shows readiness.
    probe: 'mysql',
    readyMade: true,
    dataFolder: '/var/lib/mysql',
    ...fromTemplate(given, async (settings, signal) => {
      const server = findMysql(given.image);
      return {
        template: await mysqlTemplate(server, { accounts, settings, init }, signal),
        command: ({ listenHost, temporaryFolder }, dataFolder) => [
          ...serverCommand(server, settings, dataFolder, temporaryFolder),
          ...flagsOf({ 'bind-address': listenHost, port }),
        ],
      };
    }),
    environment: ({ runtime }) => (runtime === 'docker' ? variablesOf(accounts) : {}),
    // Given only flags, each image starts its own server: mysqld or mariadbd.
    container: ({ options }) => ({
      command: flagsOf(settingsOf(given, options)),
      files: initMounts(init),
      startPeriodMs,
    }),
    url: (address) => urlOf('mysql', address, { ...other, database }),
  };
}

function accountsOf({ user = 'root', password, rootPassword, database }: MysqlOptions): Accounts {
  if (user === 'root') return { rootPassword: rootPassword ?? password ?? '', database };
  if (!password)
    throw usageError(
      `mysql(): the user ${user} needs a password`,
      'the official images create no user without one',
    );
  return { rootPassword: rootPassword ?? '', database, other: { user, password } };
}
