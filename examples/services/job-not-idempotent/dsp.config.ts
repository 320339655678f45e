import { defineConfig, defineSystem, defineWorkload } from 'dsp-harness';
import { environment, options, settings } from '../shared/settings.ts';
import { sql } from '../shared/sql.ts';

const shop = defineSystem({ compose: 'compose.yaml', options, roles: { worker: { environment } } });

const refunds = defineWorkload({
  system: shop,
  actions: {
    refund: ({ http, key, id }) => http.post(`/customers/${key}/refunds`, { id }),
  },
  once: {
    refund: async ({ nodes }) =>
      (await sql(nodes.db.url, 'SELECT refund FROM credits')).map((row) => row.refund),
  },
});

export default defineConfig({
  ...settings,
  systems: { shop },
  workloads: { refunds },
  system: 'shop',
  workload: 'refunds',
});
