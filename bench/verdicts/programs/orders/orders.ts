/** The route and the statements that the features share. */
import { hasBug } from '../service-kit/bugs.ts';
import { json, logError, serveRoutes, type ServiceRequest } from '../service-kit/http.ts';
import { type Query, query, transaction } from '../service-kit/postgres.ts';

export interface Order {
  readonly ref: string;
  readonly customer: number;
}

/** `handle` may resolve to the status of a refusal. */
export function serveOrders(handle: (order: Order) => Promise<number | void>): void {
  serveRoutes({
    'POST /orders': async ({ body }: ServiceRequest<Order>) => json((await handle(body)) ?? 201),
  });
}

/** Resolves to false for an order that a client has sent before. */
export async function insertOrder(sql: Query, { ref, customer }: Order): Promise<boolean> {
  const insert =
    'INSERT INTO orders (ref, customer) VALUES ($1, $2) ON CONFLICT (ref) DO NOTHING RETURNING id';
  return (await sql(insert, ref, customer)).length > 0;
}

/** With the bug, the debit is committed before the order's transaction. */
export async function orderWithDebit(
  order: Order,
  debit: (sql: Query) => Promise<unknown>,
): Promise<void> {
  const isEarly = hasBug('early-debit');
  if (isEarly) await debit(query);
  await transaction(async (sql) => {
    if ((await insertOrder(sql, order)) && !isEarly) await debit(sql);
  });
}

export const debitWallet = (sql: Query, { customer }: Order): Promise<unknown> =>
  sql('UPDATE users SET balance = balance - 50 WHERE id = $1', customer);

/**
 * Commits an order with its invoice, and then announces it without waiting. With the bug, the
 * invoice is committed apart, and only if the announcement has succeeded.
 */
export async function orderAndAnnounce(
  order: Order,
  announce: () => Promise<unknown>,
): Promise<void> {
  const insertInvoice = 'INSERT INTO invoices VALUES ($1)';
  if (hasBug('late-invoice')) {
    if (!(await insertOrder(query, order))) return;
    await announce();
    await query(insertInvoice, order.ref);
    return;
  }
  const isNew = await transaction(async (sql) => {
    if (!(await insertOrder(sql, order))) return false;
    await sql(insertInvoice, order.ref);
    return true;
  });
  if (isNew) announce().catch(logError);
}
