/** Counts each request, whether or not its order is stored. With the bug, a race loses a count. */
import { hasBug } from '../../service-kit/bugs.ts';
import { query } from '../../service-kit/postgres.ts';
import { insertOrder, serveOrders } from '../orders.ts';

interface Count {
  readonly hits: number;
}

const hitsMax = 100_000;
const upsert = 'INSERT INTO rate_limits VALUES ($1, 1) ON CONFLICT (customer) DO UPDATE';

async function countHit(customer: number): Promise<Count[]> {
  if (!hasBug('stale-count'))
    return query(`${upsert} SET hits = rate_limits.hits + 1 RETURNING hits`, customer);
  const [before] = await query<Count>('SELECT hits FROM rate_limits WHERE customer = $1', customer);
  return query(`${upsert} SET hits = $2 RETURNING hits`, customer, (before?.hits ?? 0) + 1);
}

serveOrders(async (order) => {
  const [count] = await countHit(order.customer);
  if (count!.hits > hitsMax) return 429;
  await insertOrder(query, order);
  return undefined;
});
