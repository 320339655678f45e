import assert from 'node:assert/strict';
import { defineConfig, defineSystem, defineWorkload } from 'dsp-harness';

const shop = defineSystem({
  options: { bug: { description: 'the planted bug [none]', values: ['retries'] } },
  roles: {
    rates: {
      command: ['node', '../../programs/quotes/rates.ts'],
      environment: ({ listenHost }) => ({ HOST: listenHost, BUG: 'serves-abandoned' }),
      ports: { client: 8080 },
    },
    api: {
      command: ['node', 'api.ts'],
      environment: ({ listenHost, options }) => ({ HOST: listenHost, BUG: options['bug'] ?? '' }),
      ports: { client: 8080 },
      dependsOn: ['rates'],
    },
  },
});

const quotes = defineWorkload({
  system: shop,
  actions: {
    quote: async ({ http, id }) =>
      assert.deepEqual(await http.post('/quotes', { id }), { price: 7 }),
  },
});

export default defineConfig({
  systems: { shop },
  workloads: { quotes },
  system: 'shop',
  workload: 'quotes',
});
