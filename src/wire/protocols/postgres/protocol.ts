/** The protocol of PostgreSQL. */
import { sqlProtocol } from '../common/sql-protocol.ts';
import type { Protocol } from '../protocol.ts';
import { postgresDialect } from '../../../sql/postgres-dialect.ts';
import { postgresTables } from './contents.ts';
import { postgresErrorKinds } from './error-kinds.ts';
import { postgresErrors } from './errors.ts';
import { PostgresReader } from './reader.ts';
import { postgresReplay } from './replay.ts';

/** The major version of the protocol, and the code of a request for encryption or cancellation. */
const startupCodes = new Set([3, 1234]);

export const postgres: Protocol = {
  ...sqlProtocol(postgresDialect),
  name: 'postgresql',
  urlSchemes: ['postgres', 'postgresql'],
  // The client's first message has a 32-bit length, which is small, and then a startup code.
  detect: (opening, isClient) =>
    isClient && opening.readUInt16BE(0) === 0 && startupCodes.has(opening.readUInt16BE(4)),
  createReader: (listener) => new PostgresReader(listener),
  // Kafka can begin with the same bytes, so the match is certain only once the server sends a
  // session id.
  isConfirmedBySession: true,
  // The fallback for a request that was stored without its protocol.
  resembles: () => true,
  driverPackage: 'pg',
  errors: postgresErrors,
  errorKinds: postgresErrorKinds,
  replay: postgresReplay,
  tableQueries: postgresTables,
  state: {
    defaultPort: 5432,
    dataFolderHint: 'use postgres(), or run initdb and postgres -D in the dataFolder',
    load: () => import('./state.ts'),
  },
};
