import { defineConfig, defineSystem } from 'dsp-harness';
import { connectToRegisters } from '../shared/client.ts';

const store = defineSystem({
  options: {
    bug: { description: 'the planted bug [none]', values: ['replies-first', 'keeps-debris'] },
    outside: { description: 'what it keeps outside its disk [nothing]', values: ['count', 'data'] },
  },
  command: ['node', `${import.meta.dirname}/server.ts`],
  environment: ({ listenHost, dataFolder, options }) => ({
    HOST: listenHost,
    DATA: dataFolder,
    BUG: options['bug'] ?? '',
    OUTSIDE: options['outside'] ?? '',
  }),
  ports: { client: 8080 },
  offers: ['get', 'put'],
  valueBytesMax: 6000,
  connect: connectToRegisters,
});

export default defineConfig({ systems: { store }, system: 'store', nodes: 1 });
