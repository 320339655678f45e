import { defineConfig, defineSystem } from 'dsp-harness';
import { connectToRegisters } from '../../programs/shared/client.ts';

const store = defineSystem({
  options: {
    crashes: 'how many starts after the first end in a crash [4]',
    'crash-after-ms': 'how long such a start lasts [800]',
  },
  command: ['node', 'server.ts'],
  environment: ({ listenHost, dataFolder, options }) => ({
    HOST: listenHost,
    DATA: dataFolder,
    CRASHES: options['crashes'] ?? '4',
    CRASH_AFTER_MS: options['crash-after-ms'] ?? '800',
  }),
  restart: 'always',
  promises: { clockSkewMsMax: 2000 },
  ports: { client: 8080 },
  offers: ['get', 'put', 'compare-and-set'],
  connect: connectToRegisters,
});

export default defineConfig({ systems: { store }, system: 'store', nodes: 1 });
