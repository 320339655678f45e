import { defineConfig, defineSystem } from 'dsp-harness';
import { connectToRegisters } from '../../programs/shared/client.ts';

const store = defineSystem({
  options: { bug: { description: 'the planted bug [none]', values: ['skips-last-record'] } },
  command: ['node', 'server.ts'],
  environment: ({ listenHost, dataFolder, options }) => ({
    HOST: listenHost,
    DATA: dataFolder,
    BUG: options['bug'] ?? '',
  }),
  ports: { client: 8080 },
  offers: ['get', 'put', 'compare-and-set'],
  connect: connectToRegisters,
  varied: {
    'segment-records': { values: ['4'], pass: 'SEGMENT_RECORDS={}' },
    // The server refuses this one, which must be no finding.
    engine: { values: ['columns'], pass: '--engine {}' },
  },
});

export default defineConfig({ systems: { store }, system: 'store', nodes: 1 });
