import { defineConfig, defineSystem } from 'dsp-harness';

/** It has no client: a template or `read-back.ts` is the load. */
const store = defineSystem({
  options: {
    bug: {
      description: 'the planted bug [none]',
      values: ['forgets', 'read-only', 'short-lists', 'serves-while-loading'],
    },
  },
  command: ['node', 'server.ts'],
  environment: ({ listenHost, dataFolder, options }) => ({
    HOST: listenHost,
    DATA: dataFolder,
    BUG: options['bug'] ?? '',
  }),
  ports: { client: 8080 },
});

export default defineConfig({ systems: { store }, system: 'store', nodes: 1 });
