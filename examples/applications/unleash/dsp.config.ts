import { defineConfig, defineSystem, defineWorkload, postgres, type Http } from 'dsp-harness';

const unleash = defineSystem({
  roles: {
    db: postgres(),
    api: {
      command: ['node', 'node_modules/unleash-server/dist/server.js'],
      dependsOn: ['db'],
      environment: {
        DATABASE_URL: 'postgres://postgres@db/postgres',
        DATABASE_SSL: 'false',
        CHECK_VERSION: 'false',
        SEND_TELEMETRY: 'false',
        // All clients log in as the same user.
        SIMPLE_LOGIN_LIMIT_PER_MINUTE: '10000',
        AUTHENTICATION_RATE_LIMIT_PER_MINUTE: '10000',
        MAX_PARALLEL_SESSIONS: '100',
      },
      ports: { client: 4242 },
    },
  },
});

const features = '/api/admin/projects/default/features';

const shared = {
  system: unleash,
  keys: 'fresh',
  login: ({ http }: { http: Http }) =>
    http.post('/auth/simple/login', { username: 'admin', password: 'unleash4all' }),
  // Unleash writes these in the background, or on every request.
  explore: { ignore: ['feature_lifecycles', 'events.announced', 'unleash_session'] },
} as const;

const flags = defineWorkload({
  ...shared,
  async prepare({ http, key }) {
    for (const name of [`${key}-a`, `${key}-b`]) await http.post(features, { name });
  },
  actions: {
    // Consecutive requests ask for opposite dependencies, of which Unleash allows only one.
    depend({ http, key, id }) {
      const [child, parent] = id % 2 === 0 ? ['a', 'b'] : ['b', 'a'];
      return http.post(`${features}/${key}-${child}/dependencies`, { feature: `${key}-${parent}` });
    },
  },
});

const edits = defineWorkload({
  ...shared,
  prepare: ({ http, key }) => http.post(features, { name: `flag-${key}` }),
  actions: {
    describe: ({ http, key, id }) =>
      http.patch(`${features}/flag-${key}`, [
        { op: 'replace', path: '/description', value: `description ${id}` },
      ]),
    retype: ({ http, key }) =>
      http.patch(`${features}/flag-${key}`, [
        { op: 'replace', path: '/type', value: 'experiment' },
      ]),
    enable: ({ http, key }) => http.post(`${features}/flag-${key}/environments/development/on`, {}),
  },
});

export default defineConfig({
  systems: { unleash },
  workloads: { flags, edits },
  system: 'unleash',
  workload: 'flags',
  network: 'own',
  operationTimeoutMs: 10_000,
});
