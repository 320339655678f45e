import { defineConfig, defineSystem, defineWorkload } from 'dsp-harness';
import { environment, options, settings } from '../shared/settings.ts';

const stock = defineSystem({ compose: 'compose.yaml', options, roles: { api: { environment } } });

const movements = defineWorkload({
  system: stock,
  actions: {
    receive: ({ http, key, random }) =>
      http.post(`/products/${key}/deliveries`, { quantity: random.integer(10, 30) }),
    ship: ({ http, key, random }) =>
      http.post(`/products/${key}/shipments`, { quantity: random.integer(1, 9) }),
  },
  invariants: {
    'stock matches its movements': `SELECT p.id AS product, stock, sum(quantity) AS moved
      FROM products p JOIN movements ON product_id = p.id GROUP BY p.id HAVING stock <> sum(quantity)`,
  },
});

export default defineConfig({
  ...settings,
  systems: { stock },
  workloads: { movements },
  system: 'stock',
  workload: 'movements',
});
