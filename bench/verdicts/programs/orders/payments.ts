/** An order is stored as pending, then charged, and then marked as paid. */
import { hasBug } from '../service-kit/bugs.ts';
import { query } from '../service-kit/postgres.ts';
import { callPartner } from './call-partner.ts';
import { insertOrder, type Order } from './orders.ts';

export async function orderAndPay(order: Order): Promise<void> {
  await insertOrder(query, order);
  await pay(order.ref);
}

/** Finishes the interrupted orders that are older than `age`, a SQL interval. */
export async function payPending(age: string): Promise<void> {
  const select =
    "SELECT ref FROM orders WHERE status = 'pending' AND created_at < now() - $1::interval";
  for (const { ref } of await query<Pick<Order, 'ref'>>(select, age)) await pay(ref);
}

async function pay(ref: string): Promise<void> {
  if (hasBug('blind-retry'))
    await callPartner('/charges', { ref }).catch(() => callPartner('/charges', { ref }));
  else await callPartner('/charges', { ref }, ref);
  await query("UPDATE orders SET status = 'paid' WHERE ref = $1 AND status = 'pending'", ref);
}
