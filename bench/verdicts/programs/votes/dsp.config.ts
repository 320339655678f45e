/** `BUG` is `forgets-vote`. */
import { defineConfig, defineSystem, defineWorkload, type RoleDefinition } from 'dsp-harness';

const role = (name: string): RoleDefinition => ({
  command: ['node', `${import.meta.dirname}/${name}.ts`],
  environment: ({ listenHost, dataFolder }) => ({
    HOST: listenHost,
    DATA: dataFolder,
    BUG: process.env['BUG'] ?? '',
  }),
  ports: { client: 8080 },
});

const bank = defineSystem({
  roles: {
    coordinator: role('coordinator'),
    store: {
      ...role('participant'),
      count: 2,
      patterns: ['two-phase-commit'],
      events: {
        'yes-voted': { log: /transaction (?<transaction>\d+): voted yes/ },
        'transaction-ended': { log: /transaction (?<transaction>\d+): (?<as>committed|aborted)/ },
      },
    },
  },
  clients: 'coordinator',
});

const transfers = defineWorkload({
  system: bank,
  actions: { transfer: ({ http, id }) => http.post('/', { id }) },
  once: { transfer: ({ http }) => http.get('/') },
});

export default defineConfig({
  systems: { bank },
  workloads: { transfers },
  system: 'bank',
  workload: 'transfers',
});
