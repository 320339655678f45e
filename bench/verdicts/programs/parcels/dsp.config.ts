import { defineConfig, defineSystem, defineWorkload, mysql } from 'dsp-harness';
import { serviceRole } from '../service-kit/role.ts';

const depot = defineSystem({
  roles: {
    db: mysql({ database: 'depot', init: 'schema.sql' }),
    api: serviceRole('server.ts', ['db']),
  },
});

const postingTo = (path: string) =>
  defineWorkload({
    system: depot,
    actions: { ship: ({ http, id }) => http.post(path, { ref: id }) },
  });

export default defineConfig({
  systems: { depot },
  workloads: { parcels: postingTo('/parcels'), deliveries: postingTo('/deliveries') },
  system: 'depot',
  workload: 'parcels',
});
