import { defineConfig, defineSystem, defineWorkload } from 'dsp-harness';
import { environment, options, settings } from '../shared/settings.ts';

const shop = defineSystem({ compose: 'compose.yaml', options, roles: { api: { environment } } });

const carts = defineWorkload({
  system: shop,
  actions: {
    add: ({ http, key, id }) => http.post(`/carts/${key}/items`, { item: id }),
  },
  once: { add: 'SELECT unnest(items) FROM carts' },
});

export default defineConfig({
  ...settings,
  systems: { shop },
  workloads: { carts },
  system: 'shop',
  workload: 'carts',
});
