// PostgreSQL access at READ COMMITTED. Every wait has a timeout, and a connection in an unknown
// state is never reused.

import pg from 'pg';

export interface Queryable {
  query<Row extends object>(sql: string, values?: unknown[]): Promise<Row[]>;
  /** For statements that always return a row. */
  one<Row extends object>(sql: string, values?: unknown[]): Promise<Row>;
}

const pool = new pg.Pool({
  connectionString: process.env.DATABASE_URL,
  connectionTimeoutMillis: 3000,
  statement_timeout: 4000,
  query_timeout: 5000,
  idle_in_transaction_session_timeout: 5000,
});
pool.on('error', logConnectionError);
// The pool's listener does not cover clients that are checked out.
pool.on('connect', (client) => client.on('error', logConnectionError));

export const db = queryable(pool);

export async function transaction<T>(work: (tx: Queryable) => Promise<T>): Promise<T> {
  const client = await pool.connect();
  let isBroken = false;
  try {
    await client.query('BEGIN');
    const result = await work(queryable(client));
    await client.query('COMMIT');
    return result;
  } catch (error) {
    await client.query('ROLLBACK').catch(() => {
      isBroken = true;
    });
    throw error;
  } finally {
    client.release(isBroken);
  }
}

function queryable(client: pg.Pool | pg.PoolClient): Queryable {
  return {
    async query(sql, values) {
      const { rows } = await client.query(sql, values);
      return rows;
    },
    async one(sql, values) {
      const { rows } = await client.query(sql, values);
      if (rows.length === 0) throw new Error(`no row returned by ${sql}`);
      return rows[0];
    },
  };
}

function logConnectionError(error: Error): void {
  console.warn(`database connection failed: ${error.message}`);
}
