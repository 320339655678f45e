/** Logs each attempt outside the order's transaction, so that failed ones are kept too. */
import { query } from '../../service-kit/postgres.ts';
import { orderWithDebit, serveOrders } from '../orders.ts';

serveOrders(async (order) => {
  await query('INSERT INTO request_log (ref) VALUES ($1)', order.ref);
  await orderWithDebit(order, (sql) => sql('INSERT INTO debits (ref) VALUES ($1)', order.ref));
});
