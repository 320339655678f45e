import { defineConfig, defineSystem, defineWorkload } from 'dsp-harness';
import { environment, options, settings } from '../shared/settings.ts';
import { sql } from '../shared/sql.ts';

const shop = defineSystem({ compose: 'compose.yaml', options, roles: { api: { environment } } });

const carts = defineWorkload({
  system: shop,
  actions: {
    add: ({ http, key, id }) => http.post(`/carts/${key}/items`, { item: id }),
  },
  once: {
    add: async ({ nodes }) =>
      (await sql(nodes.db.url, 'SELECT items FROM carts')).flatMap((row) => row.items),
  },
});

export default defineConfig({
  ...settings,
  systems: { shop },
  workloads: { carts },
  system: 'shop',
  workload: 'carts',
});
