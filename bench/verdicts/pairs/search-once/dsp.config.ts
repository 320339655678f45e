import { defineConfig, defineSystem } from 'dsp-harness';
import { connectToRegisters } from '../../programs/shared/client.ts';

const store = defineSystem({
  options: { marker: 'plants the bug: the file that records that it has happened [none]' },
  command: ['node', 'server.ts'],
  environment: ({ listenHost, dataFolder, options }) => ({
    HOST: listenHost,
    DATA: dataFolder,
    MARKER: options['marker'] ?? '',
  }),
  // The marker must outlast its cluster.
  privateFiles: false,
  ports: { client: 8080 },
  offers: ['get', 'put', 'compare-and-set'],
  connect: connectToRegisters,
  varied: { batch: { values: ['1'], pass: 'BATCH={}' } },
});

export default defineConfig({ systems: { store }, system: 'store', nodes: 1, rate: 50 });
