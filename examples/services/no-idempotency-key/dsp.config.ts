import { defineConfig, defineSystem, defineWorkload } from 'dsp-harness';
import { environment, options, settings } from '../shared/settings.ts';

const shop = defineSystem({ compose: 'compose.yaml', options, roles: { api: { environment } } });

const payments = defineWorkload({
  system: shop,
  actions: {
    pay: ({ http, id }) => http.post(`/orders/${id}/payment`, { amount: 1999 }),
  },
  once: {
    pay: async ({ nodes: { payments } }) => {
      const response = await fetch(`http://${payments.host}:${payments.port}/charges`);
      return ((await response.json()) as { order: number }[]).map(({ order }) => order);
    },
  },
});

export default defineConfig({
  ...settings,
  systems: { shop },
  workloads: { payments },
  system: 'shop',
  workload: 'payments',
});
