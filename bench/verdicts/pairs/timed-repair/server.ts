/** Stores votes and their tallies. A failure may leave a tally wrong until the next recount. */
import { setTimeout as sleep } from 'node:timers/promises';
import { hasBug } from '../../programs/service-kit/bugs.ts';
import {
  json,
  logError,
  serveRoutes,
  type ServiceRequest,
} from '../../programs/service-kit/http.ts';
import { poolAt } from '../../programs/service-kit/postgres.ts';

const recountMs = 3000;
const pool = poolAt('db');

const addVote = 'INSERT INTO votes VALUES ($1, $2) ON CONFLICT DO NOTHING';
const addToTally = `
  INSERT INTO tallies VALUES ($1, 1) ON CONFLICT (choice) DO UPDATE SET n = tallies.n + 1`;
const join = hasBug('skips-missing') ? 'JOIN' : 'LEFT JOIN';
const recount = `
  INSERT INTO tallies SELECT choice, count(*) FROM votes ${join} tallies USING (choice) GROUP BY choice
  ON CONFLICT (choice) DO UPDATE SET n = excluded.n WHERE tallies.n <> excluded.n`;

serveRoutes({
  async 'POST /votes'({ body }: ServiceRequest<{ id: number; choice: number }>) {
    const { rowCount } = await pool.query(addVote, [body.id, body.choice]);
    if (rowCount === 1) await pool.query(addToTally, [body.choice]).catch(logError);
    return json(200);
  },
});

for (;;) {
  await sleep(recountMs);
  await pool.query(recount).catch(logError);
}
