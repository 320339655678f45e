import { defineConfig, defineSystem } from 'dsp-harness';
import { connectToRegisters } from '../shared/client.ts';

const store = defineSystem({
  options: {
    bug: {
      description: 'the planted bug [none]',
      values: ['segfaults-on-full-disk', 'panics-after-pause', 'panics-after-start', 'thread-dies'],
    },
    leases: { description: 'whether a helper process keeps a lease [false]', values: ['true'] },
  },
  command: ['node', 'server.ts'],
  environment: ({ listenHost, dataFolder, options }) => ({
    HOST: listenHost,
    DATA: dataFolder,
    LEASES: options['leases'] ?? '',
    BUG: options['bug'] ?? '',
  }),
  ports: { client: 8080 },
  offers: ['get', 'put', 'compare-and-set'],
  connect: connectToRegisters,
});

export default defineConfig({ systems: { store }, system: 'store', nodes: 1 });
