import { defineConfig, defineSystem, defineWorkload } from 'dsp-harness';
import { environment, options, settings } from '../shared/settings.ts';

const billing = defineSystem({ compose: 'compose.yaml', options, roles: { api: { environment } } });

const invoices = defineWorkload({
  system: billing,
  actions: {
    invoice: ({ http, key, id, random }) =>
      http.post(`/customers/${key}/invoices`, { order: id, cents: random.integer(5, 90) * 1000 }),
  },
  once: { invoice: 'SELECT order_id FROM invoices' },
});

export default defineConfig({
  ...settings,
  systems: { billing },
  workloads: { invoices },
  system: 'billing',
  workload: 'invoices',
});
