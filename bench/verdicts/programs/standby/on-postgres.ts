/** Reads its own writes from the standby, which only `remote_apply` makes safe. */
import { json, serveRoutes } from '../service-kit/http.ts';
import { poolAt, query, queryOn } from '../service-kit/postgres.ts';

const queryStandby = queryOn(poolAt('db-replica'));

serveRoutes({
  async 'POST /orders/:id'({ id }) {
    await query('INSERT INTO orders VALUES ($1)', id);
    return json(201);
  },
  async 'GET /orders/:id'({ id }) {
    const rows = await queryStandby('SELECT id FROM orders WHERE id = $1', id);
    return json(rows.length > 0 ? 200 : 404);
  },
});
