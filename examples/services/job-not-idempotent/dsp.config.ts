import { defineConfig, defineSystem, defineWorkload } from 'dsp-harness';
import { isDrained } from '../shared/queue-state.ts';
import { environment, options, settings } from '../shared/settings.ts';

const shop = defineSystem({ compose: 'compose.yaml', options, roles: { worker: { environment } } });

const refunds = defineWorkload({
  system: shop,
  actions: {
    refund: ({ http, key, id }) => http.post(`/customers/${key}/refunds`, { id }),
  },
  explore: { settled: ({ nodes }) => isDrained(nodes.redis.url, 'refunds') },
  once: { refund: 'SELECT refund FROM credits' },
});

export default defineConfig({
  ...settings,
  systems: { shop },
  workloads: { refunds },
  system: 'shop',
  workload: 'refunds',
});
