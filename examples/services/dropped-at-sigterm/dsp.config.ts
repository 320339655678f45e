import { defineConfig, defineSystem, defineWorkload } from 'dsp-harness';
import { environment, options, settings } from '../shared/settings.ts';

const billing = defineSystem({ compose: 'compose.yaml', options, roles: { api: { environment } } });

const invoices = defineWorkload({
  system: billing,
  actions: {
    invoice: ({ http, key, id }) => http.post('/invoices', { id, customer: key }),
  },
  explore: { settled: 'SELECT invoice FROM tasks' },
  once: { invoice: 'SELECT id FROM invoices' },
});

export default defineConfig({
  ...settings,
  systems: { billing },
  workloads: { invoices },
  system: 'billing',
  workload: 'invoices',
});
