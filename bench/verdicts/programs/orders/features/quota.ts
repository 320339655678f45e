/**
 * A customer may have three orders. The INSERT checks that, but cannot see another one that has not
 * committed, so it needs the lock that the bug leaves out.
 */
import { hasBug } from '../../service-kit/bugs.ts';
import { type Query, query, transaction } from '../../service-kit/postgres.ts';
import { type Order, serveOrders } from '../orders.ts';

async function insertWithinQuota(sql: Query, { ref, customer }: Order): Promise<number> {
  const insert = `INSERT INTO orders (ref, customer) SELECT $1, $2
    WHERE (SELECT count(*) FROM orders WHERE customer = $2) < 3 RETURNING id`;
  return (await sql(insert, ref, customer)).length > 0 ? 201 : 409;
}

serveOrders((order) => {
  if (hasBug('no-lock')) return insertWithinQuota(query, order);
  return transaction(async (sql) => {
    await sql('SELECT pg_advisory_xact_lock($1)', order.customer);
    return insertWithinQuota(sql, order);
  });
});
