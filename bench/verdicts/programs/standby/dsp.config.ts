/** A service that reads from a replica, which has received each write before its commit returns. */
import { setTimeout } from 'node:timers/promises';
import { defineConfig, defineSystem, defineWorkload, mysql, postgres } from 'dsp-harness';
import { hasBug } from '../service-kit/bugs.ts';
import { serviceRole } from '../service-kit/role.ts';

const init = 'schema.sql';
const databases = ['db', 'db-replica'];

const onPostgres = {
  db: postgres({
    init,
    replicas: 1,
    settings: {
      synchronous_standby_names: '*',
      synchronous_commit: hasBug('trusts-receipt') ? 'on' : 'remote_apply',
    },
  }),
  api: serviceRole('on-postgres.ts', databases),
};

const mariadb = { image: 'mariadb:11', database: 'shop', init };
const onMariadb = {
  db: mysql({ ...mariadb, settings: { log_bin: 'binlog', rpl_semi_sync_master_enabled: 1 } }),
  'db-replica': {
    ...mysql({
      ...mariadb,
      settings: { server_id: 2, read_only: 1, rpl_semi_sync_slave_enabled: 1 },
    }),
    replicaOf: 'db',
    dependsOn: ['db'],
  },
  api: serviceRole('on-mariadb.ts', databases),
};

const shop = defineSystem({ roles: process.env['ENGINE'] === 'mariadb' ? onMariadb : onPostgres });

const orders = defineWorkload({
  system: shop,
  actions: {
    async order({ http, id }) {
      await http.post(`/orders/${id}`);
      // Without a fault, the replica has applied the write by then.
      await setTimeout(300);
      await http.get(`/orders/${id}`);
    },
  },
});

export default defineConfig({
  systems: { shop },
  workloads: { orders },
  system: 'shop',
  workload: 'orders',
});
