/** Reports each order to an analytics service, if it can. */
import { callPartner } from '../call-partner.ts';
import { orderAndAnnounce, serveOrders } from '../orders.ts';

serveOrders((order) => orderAndAnnounce(order, () => callPartner('/track', { ref: order.ref })));
