/** Opens dsp's administrative connection to a MySQL or MariaDB server of the run. */
import type { Query } from './state-sql.ts';
import { statementMsMax } from '../common/store.ts';

/** The error numbers with which a server or an account that requires TLS refuses a plain login. */
const tlsRequiredErrors = new Set([1045, 3159]);

/**
 * Returns a function that runs one or more statements, and resolves to all their rows in one list.
 * A refused login is tried again with TLS. Disposing of `stack` closes the connection.
 */
export async function connectMysql(url: string, stack: AsyncDisposableStack): Promise<Query> {
  const { createConnection } = await import('mysql2/promise');
  const options = { uri: url, multipleStatements: true };
  const connection = await createConnection(options).catch((error: unknown) => {
    if (!tlsRequiredErrors.has((error as { errno: number }).errno)) throw error;
    // The server has just generated its certificate, so nothing could verify it.
    const ssl = { rejectUnauthorized: false };
    return createConnection({ ...options, ssl }).catch(() => Promise.reject(error));
  });
  // A connection error also rejects the pending queries, which report it.
  connection.on('error', () => {});
  stack.defer(() => connection.destroy());
  return async <Result>(text: string): Promise<Result[]> =>
    // The driver returns `[rows, fields]`, with a list of rows for each statement if there are
    // several.
    [(await connection.query({ sql: text, timeout: statementMsMax }))[0]].flat(2) as Result[];
}
