import { defineConfig, defineSystem, defineWorkload } from 'dsp-harness';

const reminders = defineSystem({
  description: 'workers that elect one of them through etcd',
  roles: {
    etcd: {
      command: ({ listenHost, dataFolder }) => [
        'etcd',
        `--data-dir=${dataFolder}`,
        `--listen-client-urls=http://${listenHost}:2379`,
        '--advertise-client-urls=http://etcd:2379',
        `--listen-peer-urls=http://${listenHost}:2380`,
      ],
      ports: { client: 2379 },
      probe: 'etcd',
    },
    worker: {
      command: ['node', `${import.meta.dirname}/worker.mjs`],
      environment: ({ listenHost, options }) => ({
        HOST: listenHost,
        CONFIRM: options['confirm'] ?? 'off',
      }),
      count: 3,
      ports: { client: 8080 },
      dependsOn: ['etcd'],
      patterns: ['lease'],
      events: {
        'lock-acquired': { log: /^elected/ },
        'lock-used': { log: 'sending reminders' },
        'lock-released': { log: 'no longer the leader' },
      },
    },
  },
  clients: 'worker',
  options: {
    confirm: {
      description: 'whether the leader asks etcd before each piece of work [off]',
      values: ['on', 'off'],
    },
  },
});

const health = defineWorkload({
  system: reminders,
  actions: { health: ({ http }) => http.get('/health') },
});

export default defineConfig({
  systems: { reminders },
  workloads: { health },
  system: 'reminders',
  workload: 'health',
});
