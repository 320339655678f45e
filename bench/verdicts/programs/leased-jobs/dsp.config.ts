/** `BUG` is `never-reclaims`. */
import {
  defineConfig,
  defineSystem,
  defineWorkload,
  postgres,
  type RoleDefinition,
} from 'dsp-harness';

const app = (part: string): RoleDefinition => ({
  command: ['node', `${import.meta.dirname}/app.ts`, part],
  environment: ({ listenHost }) => ({ HOST: listenHost, BUG: process.env['BUG'] ?? '' }),
  dependsOn: ['db'],
});

const shop = defineSystem({
  roles: {
    db: postgres({ init: `${import.meta.dirname}/schema.sql` }),
    api: { ...app('api'), ports: { client: 8080 } },
    worker: app('worker'),
  },
  clients: 'api',
});

const orders = defineWorkload({
  system: shop,
  actions: { order: ({ http, id }) => http.post('/', { id }) },
  once: { order: 'SELECT order_id FROM shipped' },
});

export default defineConfig({
  systems: { shop },
  workloads: { orders },
  system: 'shop',
  workload: 'orders',
});
