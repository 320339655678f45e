import { defineConfig, defineSystem, defineWorkload, type RoleNode } from 'dsp-harness';

const environment = ({ listenHost, dataFolder, options }: RoleNode) => ({
  HOST: listenHost,
  DATA: dataFolder,
  BUG: options['bug'] ?? '',
});

const service = defineSystem({
  options: { bug: { description: 'the planted bug [none]', values: ['gives-up'] } },
  roles: {
    queue: { command: ['node', 'queue.ts'], environment, ports: { client: 8080 } },
    api: {
      command: ['node', 'api.ts'],
      environment,
      ports: { client: 8080 },
      dependsOn: ['queue'],
    },
    worker: { command: ['node', 'worker.ts'], environment, dependsOn: ['queue'] },
  },
  clients: 'api',
});

const jobs = defineWorkload({
  system: service,
  actions: { submit: ({ http, id }) => http.post('/', { type: 'add', ids: [id] }) },
  once: { submit: ({ http }) => http.post<number[]>('/', { type: 'list-done' }) },
});

export default defineConfig({
  systems: { service },
  workloads: { jobs },
  system: 'service',
  workload: 'jobs',
});
