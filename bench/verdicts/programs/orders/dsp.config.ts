/** A shop with one feature, which `FEATURE` selects from `features/`. */
import {
  defineConfig,
  defineSystem,
  defineWorkload,
  mail,
  postgres,
  redis,
  type RoleDefinition,
} from 'dsp-harness';
import { serviceRole } from '../service-kit/role.ts';

/** What a feature needs besides the database. Both sides of a pair get the same. */
interface FeatureSetup {
  readonly roles?: Readonly<Record<string, RoleDefinition>>;
  readonly effects?: Readonly<Record<string, 'optional' | 'repaired-later'>>;
}

const partner: RoleDefinition = { ...serviceRole('partner.ts', []), faults: 'links' };

const setups: Readonly<Record<string, FeatureSetup>> = {
  'analytics-call': { roles: { partner }, effects: { 'partner POST /track': 'optional' } },
  charge: { roles: { partner } },
  mail: { roles: { mail: mail() }, effects: { mail: 'optional' } },
  outbox: { roles: { partner } },
  'pending-hourly': { roles: { partner }, effects: { 'orders.status': 'repaired-later' } },
  'pending-polled': { roles: { partner } },
  'ttl-cache': { roles: { cache: redis() } },
};

const feature = process.env['FEATURE'] ?? 'attempts';
const { roles, effects } = setups[feature] ?? {};
const dependencies = { db: postgres({ init: 'schema.sql' }), ...roles };

const shop = defineSystem({
  roles: { ...dependencies, api: serviceRole(`features/${feature}.ts`, Object.keys(dependencies)) },
});

const orders = defineWorkload({
  system: shop,
  actions: {
    order: ({ http, key, id }) => http.post('/orders', { ref: `order-${id}`, customer: key }),
  },
  ...(effects && { effects }),
});

const profiles = defineWorkload({
  system: shop,
  actions: {
    edit: ({ http, key, id }) => http.put(`/users/${key}`, { motto: `motto-${id}` }),
    show: ({ http, key }) => http.get(`/users/${key}`),
  },
});

export default defineConfig({
  systems: { shop },
  workloads: { orders, profiles },
  system: 'shop',
  workload: 'orders',
});
