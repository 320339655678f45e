/** A counter in PostgreSQL, with one instance of its service. */
import { defineConfig, defineSystem, defineWorkload, postgres } from 'dsp-harness';
import { serviceRole } from '../../programs/service-kit/role.ts';

const counter = defineSystem({
  roles: { db: postgres({ init: 'schema.sql' }), api: serviceRole('server.ts', ['db']) },
});

const increments = defineWorkload({
  system: counter,
  actions: { increment: ({ http }) => http.post('/increments') },
});

export default defineConfig({
  systems: { counter },
  workloads: { increments },
  system: 'counter',
  workload: 'increments',
});
