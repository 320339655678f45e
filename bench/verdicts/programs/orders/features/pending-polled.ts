/** A poll finishes interrupted payments. With the bug, a charged order stays pending forever. */
import { hasBug } from '../../service-kit/bugs.ts';
import { every } from '../every.ts';
import { serveOrders } from '../orders.ts';
import { orderAndPay, payPending } from '../payments.ts';

if (!hasBug('no-repair')) every(500, () => payPending('5 seconds'));
serveOrders(orderAndPay);
