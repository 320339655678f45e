import { defineConfig, defineSystem, defineWorkload, postgres } from 'dsp-harness';

const parse = defineSystem({
  roles: {
    db: postgres(),
    api: {
      command: ['node', 'node_modules/parse-server/bin/parse-server'],
      dependsOn: ['db'],
      environment: ({ dataFolder, listenHost }) => ({
        PORT: '8080',
        PARSE_SERVER_HOST: listenHost,
        PARSE_SERVER_APPLICATION_ID: 'demo',
        PARSE_SERVER_MASTER_KEY: 'demo-master-key',
        PARSE_SERVER_DATABASE_URI: 'postgres://postgres@db/postgres',
        PARSE_SERVER_ALLOW_CLIENT_CLASS_CREATION: 'true',
        PARSE_SERVER_LOGS_FOLDER: dataFolder,
      }),
      ports: { client: 8080 },
    },
  },
});

const lists = defineWorkload({
  system: parse,
  headers: { 'x-parse-application-id': 'demo' },
  prepare: ({ http }) => http.post('/parse/classes/List', { items: [] }),
  actions: {
    add: ({ http, prepared, id }) =>
      http.put(`/parse/classes/List/${prepared.objectId}`, {
        items: { __op: 'Add', objects: [id] },
      }),
  },
  once: { add: 'SELECT jsonb_array_elements_text(items) FROM "List"' },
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
  workloads: { lists, users },
  system: 'parse',
  workload: 'lists',
  network: 'own',
  operationTimeoutMs: 10_000,
});
