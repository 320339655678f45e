/** Stamps the customer's row with the current time, if it can. The same row has the wallet. */
import { logError } from '../../service-kit/http.ts';
import { query } from '../../service-kit/postgres.ts';
import { debitWallet, orderWithDebit, serveOrders } from '../orders.ts';

serveOrders(async (order) => {
  await query('UPDATE users SET last_seen_at = now() WHERE id = $1', order.customer).catch(
    logError,
  );
  await orderWithDebit(order, (sql) => debitWallet(sql, order));
});
