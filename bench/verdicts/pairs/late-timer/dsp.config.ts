import { defineConfig, defineSystem } from 'dsp-harness';
import { connectToRegisters } from '../../programs/shared/client.ts';

const store = defineSystem({
  options: { bug: { description: 'the planted bug [none]', values: ['drops-early-timer'] } },
  command: ['node', 'server.ts'],
  environment: ({ listenHost, dataFolder, options }) => ({
    HOST: listenHost,
    DATA: dataFolder,
    BUG: options['bug'] ?? '',
  }),
  promises: { clockSkewMsMax: 30_000 },
  ports: { client: 8080 },
  offers: ['get', 'put', 'compare-and-set'],
  connect: connectToRegisters,
});

export default defineConfig({ systems: { store }, system: 'store', nodes: 1, rate: 50 });
