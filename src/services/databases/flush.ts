/**
 * Flushes a SQL server to disk before its data folder is copied (`SteppedServer.flush`). Each
 * function throws if a copy would be incomplete, and returns the server's settings so that the
 * caller can detect changes.
 */
import type { Address } from '../../core/seams/system.ts';
import type { Account } from './postgres-template.ts';

const timeoutMs = 60_000;

export async function flushPostgres({ host, port }: Address, account: Account): Promise<string> {
  const { Client } = await import('pg');
  const timeouts = { connectionTimeoutMillis: timeoutMs, query_timeout: timeoutMs };
  const client = new Client({ host, port, ...account, ssl: false, ...timeouts });
  await using _ = { [Symbol.asyncDispose]: () => client.end() };
  await client.on('error', () => {}).connect();
  // A checkpoint does not flush unlogged tables, so refuse if there are any. Only they have a file
  // that ends in `_init`. The files are listed because the catalogue covers just one database.
  const { rowCount } = await client.query(
    "SELECT FROM pg_ls_dir('base') d, pg_ls_dir('base/' || d) f WHERE f ~ '_init$'",
  );
  if (rowCount !== 0) throw new Error('a copy would lack the rows of unlogged tables');
  await client.query('CHECKPOINT');
  // Return the settings in the files: after ALTER SYSTEM, a copy would start with settings that
  // this server has not loaded.
  return JSON.stringify((await client.query('SELECT name, setting FROM pg_file_settings')).rows);
}

export async function flushMysql({ host, port }: Address, password: string): Promise<string> {
  const { createConnection } = await import('mysql2/promise');
  // Without TLS, MySQL 8 encrypts the password with a public key that the client must fetch. That
  // is safe here, because the run started this server itself.
  const account = { user: 'root', password, allowPublicKeyRetrieval: true };
  const connection = await createConnection({ host, port, ...account });
  using _ = { [Symbol.dispose]: () => connection.destroy() };
  connection.on('error', () => {});
  const query = async (sql: string): Promise<string> =>
    JSON.stringify((await connection.query({ sql, timeout: timeoutMs }))[0]);
  // Rows may exist only in memory in a MEMORY table, or in any table if commits do not write the
  // log.
  const inMemory = await query(`SELECT 1 FROM information_schema.tables
    WHERE table_type = 'BASE TABLE' AND (engine = 'MEMORY' OR @@innodb_flush_log_at_trx_commit = 0)`);
  if (inMemory !== '[]') throw new Error('a copy would lack rows that are only in memory');
  await query('FLUSH LOCAL TABLES');
  // The GTID variables are left out, because some change with every transaction.
  return query("SHOW GLOBAL VARIABLES WHERE variable_name NOT LIKE 'gtid%'");
}
