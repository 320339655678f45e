/**
 * Charges a customer and then stores the order. The idempotency key makes a client's retry safe.
 * One bug sends no key, so a crash leaves a charge without an order. The other ignores a failure.
 */
import { hasBug } from '../../service-kit/bugs.ts';
import { logError } from '../../service-kit/http.ts';
import { query } from '../../service-kit/postgres.ts';
import { callPartner } from '../call-partner.ts';
import { insertOrder, serveOrders } from '../orders.ts';

serveOrders(async (order) => {
  const charge = callPartner('/charges', order, hasBug('no-key') ? undefined : order.ref);
  await (hasBug('ignores-failure') ? charge.catch(logError) : charge);
  await insertOrder(query, order);
});
