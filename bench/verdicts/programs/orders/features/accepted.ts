/** Responds with 202 once an order is stored. With the bug, it responds first. */
import { hasBug } from '../../service-kit/bugs.ts';
import { logError } from '../../service-kit/http.ts';
import { query } from '../../service-kit/postgres.ts';
import { insertOrder, serveOrders } from '../orders.ts';

serveOrders(async (order) => {
  if (hasBug('responds-first')) setImmediate(() => void insertOrder(query, order).catch(logError));
  else await insertOrder(query, order);
  return 202;
});
