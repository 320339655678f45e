import { defineConfig, defineSystem, defineWorkload, postgres } from 'dsp-harness';

const parse = defineSystem({
  roles: {
    db: postgres(),
    api: {
      command: ['node', 'node_modules/parse-server/bin/parse-server'],
      dependsOn: ['db'],
      environment: {
        PARSE_SERVER_APPLICATION_ID: 'demo',
        PARSE_SERVER_MASTER_KEY: 'demo-master',
        PARSE_SERVER_DATABASE_URI: 'postgres://postgres@db/postgres',
        PORT: '1337',
      },
      ports: { client: 1337 },
    },
  },
});

const users = defineWorkload({
  system: parse,
  keys: 'fresh',
  headers: { 'x-parse-application-id': 'demo' },
  actions: {
    // The first request for an identity creates its user, and later ones log that user in.
    signUp: ({ http, key }) =>
      http.post('/parse/users', { authData: { anonymous: { id: `device-${key}` } } }),
  },
});

export default defineConfig({
  systems: { parse },
  workloads: { users },
  system: 'parse',
  workload: 'users',
  network: 'own',
  operationTimeoutMs: 10_000,
});
