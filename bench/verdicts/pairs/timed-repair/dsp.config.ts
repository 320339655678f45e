/** A ballot in PostgreSQL, with one instance of its service. */
import { defineConfig, defineSystem, defineWorkload, postgres } from 'dsp-harness';
import { serviceRole } from '../../programs/service-kit/role.ts';

const ballot = defineSystem({
  roles: { db: postgres({ init: 'schema.sql' }), api: serviceRole('server.ts', ['db']) },
});

const votes = defineWorkload({
  system: ballot,
  actions: { vote: ({ http, key, id }) => http.post('/votes', { id, choice: key }) },
});

export default defineConfig({
  systems: { ballot },
  workloads: { votes },
  system: 'ballot',
  workload: 'votes',
});
