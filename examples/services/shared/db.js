/** The connection pool of the services. It has none of the planted bugs. */
import pg from 'pg';

export const pool = new pg.Pool({
  connectionString: process.env.DATABASE_URL,
  connectionTimeoutMillis: 1000,
  // Without it, a query whose reply is lost holds its connection forever.
  query_timeout: 1000,
  // Without it, a paused or disconnected instance holds its locks forever.
  idle_in_transaction_session_timeout: 1000,
});

// A broken connection emits 'error', which ends the process unless there is a listener. The pool
// listens only while the connection is idle; a query that is under way is rejected anyway.
pool.on('error', (error) => console.error(`idle connection: ${error.message}`));
pool.on('connect', (client) => client.on('error', () => {}));

/** Runs `work(client)` in a transaction, once. */
export async function transaction(work, isolation = 'READ COMMITTED') {
  const client = await pool.connect();
  try {
    await client.query(`BEGIN ISOLATION LEVEL ${isolation}`);
    const result = await work(client);
    await client.query('COMMIT');
    client.release();
    return result;
  } catch (error) {
    // The connection's state is unknown. Closing it also rolls back.
    client.release(true);
    throw error;
  }
}
