/** A counter whose requests share their pool with a poller, and are slow to report an error. */
import { setTimeout as sleep } from 'node:timers/promises';
import { hasBug } from '../../programs/service-kit/bugs.ts';
import { json, logError, serveRoutes } from '../../programs/service-kit/http.ts';
import { poolAt } from '../../programs/service-kit/postgres.ts';

const pollMs = 20;
const errorReportMs = 80;
const pool = poolAt('db');
// With a second connection, chance would decide whether the poller gets the request's.
pool.options.max = 1;

/** `cleanUp` lists the statements that follow an error. */
async function transact(statement: string, cleanUp: readonly string[]): Promise<void> {
  const client = await pool.connect();
  try {
    for (const each of ['BEGIN', statement, 'COMMIT']) await client.query(each);
  } catch (error) {
    for (const each of cleanUp) await client.query(each).catch(logError);
    throw error;
  } finally {
    client.release();
  }
}

// The twin sends a needless BEGIN, so the database sees the same statements from both programs.
const requestCleanUp = hasBug('no-rollback') ? [] : ['BEGIN', 'ROLLBACK'];

serveRoutes({
  async 'POST /increments'() {
    try {
      await transact("UPDATE counters SET n = n + 1 WHERE name = 'a'", requestCleanUp);
      return json(200);
    } catch (error) {
      await sleep(errorReportMs);
      throw error;
    }
  },
});

for (;;) {
  await transact('SELECT id FROM jobs FOR UPDATE SKIP LOCKED', ['ROLLBACK']).catch(logError);
  await sleep(pollMs);
}
