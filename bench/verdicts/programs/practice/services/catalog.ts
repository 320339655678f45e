// A wholesale catalog that issues binding quotes from cached prices.
//
// Why it is correct: prices are immutable rows, and the cache key contains the id of the current
// one, so an entry can be missing but never stale. A quote uses a price that was current at some
// moment of its request. The cache and the trending scores are best effort.
//
// The bug: the cache key is only the SKU, and is deleted after a price change. If that fails, or a
// concurrent quote puts the old price back, quotes are issued at the old price for an hour.

import { cache } from '../shared/clients.ts';
import { db, transaction } from '../shared/db.ts';
import { bestEffort } from '../shared/failures.ts';
import { BUG, type Service } from '../shared/service.ts';

const DEFAULT_PRICE_CENTS = 500;
const CACHE_TTL_SECONDS = 3600;

export const catalog: Service = {
  uses: ['cache'],

  schema: `
    CREATE TABLE prices (
      id serial PRIMARY KEY,
      sku text NOT NULL,
      amount_cents integer NOT NULL,
      created_at timestamptz NOT NULL DEFAULT now()
    );
    CREATE TABLE products (
      sku text PRIMARY KEY,
      current_price_id integer NOT NULL REFERENCES prices
    );
    CREATE TABLE quotes (
      id serial PRIMARY KEY,
      sku text NOT NULL,
      customer_id integer NOT NULL,
      unit_price_cents integer NOT NULL
    )`,

  routes: {
    'PUT /products/:sku/price': async ({ param, body }) => {
      const sku = param('sku');
      await transaction(async (tx) => {
        const price = await tx.one<{ id: number }>(
          'INSERT INTO prices (sku, amount_cents) VALUES ($1, $2) RETURNING id',
          [sku, body.amountCents],
        );
        await tx.query(
          `INSERT INTO products (sku, current_price_id) VALUES ($1, $2)
           ON CONFLICT (sku) DO UPDATE SET current_price_id = $2`,
          [sku, price.id],
        );
      });
      if (BUG) await bestEffort('cache invalidation', () => cache.del(`price:${sku}`));
      return { sku, amountCents: body.amountCents };
    },

    'GET /products/:sku/price': async ({ param }) => ({
      amountCents: await currentPriceCents(param('sku')),
    }),

    'POST /products/:sku/quotes': async ({ param, body }) => {
      const sku = param('sku');
      const priceCents = await currentPriceCents(sku);
      const quote = await db.one(
        'INSERT INTO quotes (sku, customer_id, unit_price_cents) VALUES ($1, $2, $3) RETURNING *',
        [sku, body.customerId, priceCents],
      );
      void bestEffort('trending score', () => cache.zincrby('trending', 1, sku));
      return quote;
    },
  },

  actions: {
    setPrice: ({ http, key, id }) => http.put(`/products/${key}/price`, { amountCents: id }),
    requestQuote: ({ http, key, id }) => http.post(`/products/${key}/quotes`, { customerId: id }),
  },
};

async function currentPriceCents(sku: string): Promise<number> {
  const [product] = await db.query<{ current_price_id: number }>(
    'SELECT current_price_id FROM products WHERE sku = $1',
    [sku],
  );
  if (!product) return DEFAULT_PRICE_CENTS;

  const key = BUG ? `price:${sku}` : `price:${sku}:${product.current_price_id}`;
  const cached = await bestEffort('cache read', () => cache.get(key));
  if (cached) return Number(cached);

  const price = await db.one<{ amount_cents: number }>(
    'SELECT amount_cents FROM prices WHERE id = $1',
    [product.current_price_id],
  );
  await bestEffort('cache fill', () => cache.set(key, price.amount_cents, 'EX', CACHE_TTL_SECONDS));
  return price.amount_cents;
}
