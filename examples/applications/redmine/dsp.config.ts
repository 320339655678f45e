import { defineConfig, defineSystem, defineWorkload, postgres } from 'dsp-harness';

const password = 'demo-password';
const environment = {
  RAILS_ENV: 'production',
  SECRET_KEY_BASE: 'only-for-tests',
  ADMIN_PASSWORD: password,
};

const redmine = defineSystem({
  roles: {
    db: postgres(),
    migrate: {
      command: [
        'sh',
        '-c',
        'cd redmine && bundle exec rake db:migrate && ruby bin/rails runner ../seed.rb',
      ],
      job: true,
      dependsOn: ['db'],
      environment,
    },
    web: {
      command: ({ listenHost }) => [
        'sh',
        '-c',
        `cd redmine && exec bundle exec puma --bind tcp://${listenHost}:3000`,
      ],
      dependsOn: ['db', 'migrate'],
      environment,
      ports: { client: 3000 },
    },
  },
});

const planning = defineWorkload({
  system: redmine,
  keys: 'fresh',
  login({ http }) {
    http.headers.authorization = `Basic ${btoa(`admin:${password}`)}`;
  },
  async prepare({ http, key }) {
    const name = `project-${key}`;
    const { project } = await http.post('/projects.json', { project: { name, identifier: name } });
    return { versions: `/projects/${project.id}/versions.json` };
  },
  actions: {
    addVersion: ({ http, prepared }) => http.post(prepared.versions, { version: { name: '1.0' } }),
  },
});

export default defineConfig({
  systems: { redmine },
  workloads: { planning },
  system: 'redmine',
  workload: 'planning',
  network: 'own',
  operationTimeoutMs: 10_000,
});
