/** Logs attempts under a name that dsp does not know. The team accepts the finding about that. */
import { query } from '../../service-kit/postgres.ts';
import { debitWallet, orderWithDebit, serveOrders } from '../orders.ts';

serveOrders(async (order) => {
  await query('INSERT INTO submissions (ref) VALUES ($1)', order.ref);
  await orderWithDebit(order, (sql) => debitWallet(sql, order));
});
