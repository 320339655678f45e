/** Reads from the replica, and asks the primary for what that lacks, except with the bug. */
import { createPool, type Pool, type RowDataPacket } from 'mysql2/promise';
import { hasBug } from '../service-kit/bugs.ts';
import { json, serveRoutes } from '../service-kit/http.ts';

const primary = createPool('mysql://root@db/shop');
const replica = createPool('mysql://root@db-replica/shop');

const rowsOf = async (pool: Pool, sql: string, ...values: unknown[]): Promise<RowDataPacket[]> =>
  (await pool.query<RowDataPacket[]>(sql, values))[0];

const hasOrder = async (pool: Pool, id: string): Promise<boolean> =>
  (await rowsOf(pool, 'SELECT id FROM orders WHERE id = ?', id)).length > 0;

// `mysql()` has no replicas of its own, so the first start connects the two servers.
if ((await rowsOf(replica, 'SHOW REPLICA STATUS')).length === 0) {
  const [log] = await rowsOf(primary, 'SELECT @@gtid_binlog_pos AS position');
  await replica.query('SET GLOBAL gtid_slave_pos = ?', [log!['position']]);
  await replica.query(`CHANGE MASTER TO master_host = 'db', master_user = 'root', master_ssl = 0,
    master_use_gtid = slave_pos, master_connect_retry = 1`);
  await replica.query('START REPLICA');
}

serveRoutes({
  async 'POST /orders/:id'({ id }) {
    await primary.query('INSERT INTO orders VALUES (?)', [id]);
    return json(201);
  },
  async 'GET /orders/:id'({ id }) {
    if (await hasOrder(replica, id)) return json(200);
    return json(!hasBug('trusts-receipt') && (await hasOrder(primary, id)) ? 200 : 404);
  },
});
