/** A job finishes interrupted payments, but too rarely for a run to see it. */
import { every } from '../every.ts';
import { serveOrders } from '../orders.ts';
import { orderAndPay, payPending } from '../payments.ts';

every(3_600_000, () => payPending('10 minutes'));
serveOrders(orderAndPay);
