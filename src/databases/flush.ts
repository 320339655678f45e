/**
 * Flushes a SQL server to disk before its data folder is copied (`SteppedServer.flush`). Each
 * function throws if a copy would be incomplete, and returns the server's settings so that the
 * caller can detect changes.
 */
import type { Address } from '../core/seams/system.ts';
import type { Account } from './postgres-template.ts';

const timeoutMs = 60_000;

export async function flushPostgres({ host, port }: Address, account: Account): Promise<string> {
  const { Client } = await import('pg');
  const timeouts = { connectionTimeoutMillis: timeoutMs, query_timeout: timeoutMs };
  const client = new Client({ host, port, ...account, ssl: false, ...timeouts });
  await using _ = { [Symbol.asyncDispose]: () => client.end() };
  await client.on('error', () => {}).connect();
  // Only unlogged relations have an init fork, and the catalogue shows those of one database.
  const { rowCount } = await client.query(
    "SELECT FROM pg_ls_dir('base') d, pg_ls_dir('base/' || d) f WHERE f ~ '_init$'",
  );
  if (rowCount !== 0) throw new Error('a copy would lack the rows of unlogged tables');
  await client.query('CHECKPOINT');
  // After ALTER SYSTEM, a copy would start with settings that this server has not loaded.
  return JSON.stringify((await client.query('SELECT name, setting FROM pg_file_settings')).rows);
}

export async function flushMysql({ host, port }: Address, password: string): Promise<string> {
  const { createConnection } = await import('mysql2/promise');
  // MySQL 8 needs its key for a password without TLS, and this server is the run's own.
  const account = { user: 'root', password, allowPublicKeyRetrieval: true };
  const connection = await createConnection({ host, port, ...account });
  using _ = { [Symbol.dispose]: () => connection.destroy() };
  connection.on('error', () => {});
  const query = async (sql: string): Promise<string> =>
    JSON.stringify((await connection.query({ sql, timeout: timeoutMs }))[0]);
  const inMemory = await query(`SELECT 1 FROM information_schema.tables
    WHERE table_type = 'BASE TABLE' AND (engine = 'MEMORY' OR @@innodb_flush_log_at_trx_commit = 0)`);
  if (inMemory !== '[]') throw new Error('a copy would lack rows that are only in memory');
  await query('FLUSH LOCAL TABLES');
  return query("SHOW GLOBAL VARIABLES WHERE variable_name NOT LIKE 'gtid%'");
}
