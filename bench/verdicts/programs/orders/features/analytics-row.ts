/** Stores an event for each order, if it can. */
import { query } from '../../service-kit/postgres.ts';
import { orderAndAnnounce, serveOrders } from '../orders.ts';

const insertEvent = "INSERT INTO analytics_events (name, ref) VALUES ('ordered', $1)";

serveOrders((order) => orderAndAnnounce(order, () => query(insertEvent, order.ref)));
