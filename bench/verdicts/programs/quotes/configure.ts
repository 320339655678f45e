/** Configures an `api.ts` in the working folder, which gets its prices from `rates.ts`. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { defineConfig, defineSystem, defineWorkload } from 'dsp-harness';

interface Bugs {
  /** The value of `--option bug`. */
  readonly planted: string;
  /** A bug that `rates` has on both sides of the pair. */
  readonly ofRates?: string;
}

export function configureQuotes({ planted, ofRates }: Bugs): ReturnType<typeof defineConfig> {
  const shop = defineSystem({
    options: { bug: { description: 'the planted bug [none]', values: [planted] } },
    roles: {
      rates: {
        command: ['node', join(import.meta.dirname, 'rates.ts')],
        environment: ({ listenHost, options }) => ({
          HOST: listenHost,
          BUG: ofRates ?? options['bug'] ?? '',
        }),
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

  return defineConfig({
    systems: { shop },
    workloads: { quotes },
    system: 'shop',
    workload: 'quotes',
  });
}
