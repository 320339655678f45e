import { defineConfig, defineSystem } from 'dsp-harness';
import { call } from '../../programs/shared/client.ts';

const store = defineSystem({
  options: { bug: { description: 'the planted bug [none]', values: ['sends-once'] } },
  command: ['node', 'server.ts'],
  environment: ({ id, members, listenHost, dataFolder, options }) => ({
    PEERS: members.filter((member) => member !== id).join(),
    HOST: listenHost,
    DATA: dataFolder,
    BUG: options['bug'] ?? '',
  }),
  ports: { client: 8080 },
  offers: ['add-to-set', 'read-set'],
  connect: (address) => ({
    'read-set': async (set, signal) => (await call(address, { set }, signal)) as number[],
    'add-to-set': async (set, element, signal) =>
      void (await call(address, { additions: { [set]: [element] } }, signal)),
  }),
});

export default defineConfig({
  systems: { store },
  system: 'store',
  workload: 'set',
  nodes: 3,
  option: { 'stale-ms-max': 'unlimited' },
});
