/** The protocol of MySQL and MariaDB. */
import { sqlProtocol } from '../common/sql-protocol.ts';
import type { Protocol } from '../protocol.ts';
import { mysqlDialect } from '../../../sql/mysql-dialect.ts';
import { mysqlTables } from './contents.ts';
import { mysqlErrorKinds } from './error-kinds.ts';
import { mysqlErrors } from './errors.ts';
import { MysqlReader } from './reader.ts';
import { mysqlReplay } from './replay.ts';

/** The first byte of the server's greeting: protocol version 10, or an error. */
const greetingTypes = new Set([10, 0xff]);

export const mysql: Protocol = {
  ...sqlProtocol(mysqlDialect),
  name: 'mysql',
  urlSchemes: ['mysql', 'mariadb'],
  // The server speaks first, with a short packet whose sequence number is 0.
  detect: (opening, isClient) =>
    !isClient && opening.readUInt16BE(2) === 0 && greetingTypes.has(opening[4]!),
  createReader: (listener) => new MysqlReader(listener),
  // Backticks and `?` parameters point to MySQL, and double quotes to PostgreSQL.
  resembles: (text) => /`|[=(,] ?\?/.test(text) && !text.includes('"'),
  hasImplicitTransactions: true,
  driverPackage: 'mysql2',
  trustedUrl: allowPublicKeyRetrieval,
  // MySQL's drivers accept any certificate by default.
  isTlsTerminated: true,
  errors: mysqlErrors,
  errorKinds: mysqlErrorKinds,
  replay: mysqlReplay,
  tableQueries: mysqlTables,
  state: {
    defaultPort: 3306,
    dataFolderHint: 'use mysql(), or keep --datadir and the logs in the dataFolder',
    load: () => import('./state.ts'),
  },
};

/** Without TLS, MySQL 8 sends a public key for the password, which the driver must trust. */
function allowPublicKeyRetrieval(url: string): string {
  if (!url.startsWith('mysql:')) return url;
  return `${url}${url.includes('?') ? '&' : '?'}allowPublicKeyRetrieval=true`;
}
