import { defineConfig, defineSystem, defineWorkload } from 'dsp-harness';
import { isDrained } from '../shared/queue-state.ts';
import { environment, options, settings } from '../shared/settings.ts';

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
  explore: {
    settled: async ({ sql, nodes }) =>
      (await sql('SELECT 1 FROM outbox')).length === 0 && isDrained(nodes.redis.url, 'shipping'),
  },
  once: { order: 'SELECT id FROM orders' },
  invariants: {
    'every order is shipped':
      'SELECT id FROM orders EXCEPT SELECT order_id FROM shipments ORDER BY id',
  },
});

export default defineConfig({
  ...settings,
  systems: { shop },
  workloads: { orders },
  system: 'shop',
  workload: 'orders',
});
