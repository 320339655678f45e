import assert from 'node:assert/strict';
import { defineConfig, defineSystem, defineWorkload } from 'dsp-harness';
import { environment, options, settings } from '../shared/settings.ts';
import { sql } from '../shared/sql.ts';

const shop = defineSystem({
  compose: 'compose.yaml',
  options,
  roles: { api: { environment }, worker: { environment } },
});

const orders = defineWorkload({
  system: shop,
  actions: {
    order: ({ http, key, id }) => http.post('/orders', { id, product: key }),
  },
  once: {
    order: async ({ nodes }) =>
      (await sql(nodes.db.url, 'SELECT id FROM orders')).map((row) => row.id),
  },
  invariants: {
    'every order is shipped': async ({ nodes }) => {
      const waiting = 'SELECT id FROM orders EXCEPT SELECT order_id FROM shipments ORDER BY id';
      assert.deepEqual(await sql(nodes.db.url, waiting), []);
    },
  },
});

export default defineConfig({
  ...settings,
  systems: { shop },
  workloads: { orders },
  system: 'shop',
  workload: 'orders',
});
