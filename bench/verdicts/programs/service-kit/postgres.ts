/** Queries and transactions on the role `db`, with a pool that survives faults. */
import pg from 'pg';
import { logError } from './http.ts';

export type Query = <Row extends object = object>(
  text: string,
  ...values: unknown[]
) => Promise<Row[]>;

const pool = poolAt('db');

/** Commits each statement by itself. */
export const query = queryOn(pool);

export async function transaction<Result>(
  work: (query: Query) => Promise<Result>,
): Promise<Result> {
  const client = await pool.connect();
  try {
    await client.query('BEGIN');
    const result = await work(queryOn(client));
    await client.query('COMMIT');
    client.release();
    return result;
  } catch (error) {
    // Closing the connection rolls back, whatever state it is in.
    client.release(true);
    throw error;
  }
}

export function poolAt(host: string): pg.Pool {
  return new pg.Pool({ host, user: 'postgres', connectionTimeoutMillis: 5000, query_timeout: 5000 })
    .on('error', logError)
    .on('connect', (client) => client.on('error', logError));
}

export function queryOn(client: pg.Pool | pg.PoolClient): Query {
  return async <Row extends object>(text: string, ...values: unknown[]) =>
    (await client.query<Row>(text, values)).rows;
}
